package dev.redflag.runtime.race;

import dev.redflag.runtime.doubt.Doubts;
import dev.redflag.runtime.doubt.FinalFields;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.race.RaceRecord.LocationKind;
import dev.redflag.runtime.thread.PriorAccess;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.work.Attribution;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One occurrence of a race, as its thread captured it. Naming the frames of its stack traces is the
 * expensive part, and any thread can do that later.
 */
@NullMarked
final class Occurrence implements RaceSink.Captured {
  /**
   * The location of a race.
   *
   * @param index of an array element; otherwise -1
   * @param object identity hash of the array or object; 0 if it is not known
   */
  record Location(LocationKind kind, String variable, int index, int object) {}

  private final Location location;
  private final AccessRecords.Current current;
  private final AccessRecords.Earlier earlier;
  private final @Nullable Moment moment;
  private final boolean proved;
  private final int level;
  private final String accuracy;
  private final @Nullable String doubtOfAccess;
  private final Attribution attribution;
  private final @Nullable EvidenceRecord evidence;

  /** Captures the race that the detector has just found in the current thread. */
  Occurrence(
      ThreadState t,
      Location location,
      AccessRecords.Current current,
      AccessRecords.Earlier earlier,
      @Nullable Moment moment) {
    PriorAccess prior = t.prior;
    this.location = location;
    this.current = current;
    this.earlier = earlier;
    this.moment = moment;
    proved = prior.proved;
    level = prior.level;
    accuracy = prior.accuracy;
    doubtOfAccess = proved ? Doubts.ofAccess(t, current.write) : null;
    attribution = Attribution.of(t, earlier.work);
    evidence = prior.witness == null ? null : EvidenceRecord.ofRace(prior.witness);
  }

  /** Returns whether this occurrence has a doubt that a later one may be free of. */
  boolean mayBeProvedLater() {
    return doubtOfAccess != null;
  }

  @Override
  public RaceRecord describe() {
    return describe(null);
  }

  /**
   * Returns the record of this occurrence.
   *
   * @param judged a record of the same race whose doubt about final fields stays valid
   */
  RaceRecord describe(@Nullable RaceRecord judged) {
    AccessRecord second = current.describe();
    AccessRecord first = earlier.describe();
    if (first.value() != null && first.replaced() == null && earlier.rewroteValue(current)) {
      first = first.withValue(first.value(), first.value());
    }
    String doubt = doubtOfAccess;
    if (doubt == null && proved && first.write() && !second.write()) {
      doubt = judged == null ? doubtOfFinalFields(first, second) : judged.doubt();
    }
    return new RaceRecord(
        Races.detector(),
        location.kind,
        location.variable,
        location.index,
        proved,
        level,
        accuracy,
        false,
        second,
        proved ? Values.agreed(first, current.seen, moment) : first,
        doubt,
        location.object,
        attribution,
        evidence,
        null);
  }

  private @Nullable String doubtOfFinalFields(AccessRecord write, AccessRecord read) {
    if (location.kind == LocationKind.STATIC) {
      return null;
    }
    String name = location.variable;
    String type =
        location.kind == LocationKind.FIELD ? name.substring(0, name.lastIndexOf('.')) : name;
    return FinalFields.doubt(type, write.stack(), read.threadCreation());
  }
}
