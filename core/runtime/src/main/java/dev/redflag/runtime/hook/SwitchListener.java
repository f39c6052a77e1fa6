package dev.redflag.runtime.hook;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Learns that the current thread enters the project's code after another one. */
@NullMarked
public interface SwitchListener {
  /** Returns true if the project's code may now run in two threads at once. */
  boolean overlaps(@Nullable Thread previous, boolean isTestThread);
}
