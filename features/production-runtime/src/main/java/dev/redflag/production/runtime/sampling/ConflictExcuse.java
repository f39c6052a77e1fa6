package dev.redflag.production.runtime.sampling;

import dev.redflag.runtime.race.RaceRecord;
import org.jspecify.annotations.NullMarked;

/** Recognizes the simultaneous accesses that a correct program may make. */
@NullMarked
public interface ConflictExcuse {
  boolean excuses(RaceRecord conflict);
}
