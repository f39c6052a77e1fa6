package dev.redflag.explore.search;

import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.ExploredTest.Stopped;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.run.Notice;
import dev.redflag.explore.runtime.schedule.Ending;
import dev.redflag.explore.runtime.schedule.InitializerTimes;
import dev.redflag.explore.runtime.schedule.Outcome;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the schedules of a search, and decides when it stops. A result of null means that it goes
 * on.
 */
final class Budget {
  /** The time that the last schedule may take beyond the search's limit. */
  private static final long GRACE_MILLIS = 1_000;

  private static final int MAX_ABANDONED = 3;

  /** A class initializer that takes this long is worth naming. */
  private static final long SLOW_MILLIS = 200;

  /** Of the schedules that the user has asked for, one in this many may be doubtful. */
  private static final int SCHEDULES_PER_DOUBT = 100;

  private final Limits limits;
  private final Novelty novelty;
  private final LongSupplier millis;
  private int schedules;
  private int completed;
  private int uncontrolled;
  private int abandoned;
  private int doubts;
  private long millisOfEnded;
  private @Nullable String outside;
  private InitializerTimes.@Nullable Cost slowest;
  private long millisInInitializers;

  /**
   * Creates the budget of one search.
   *
   * @param millis returns the time that the search has taken
   */
  Budget(Limits limits, Novelty novelty, LongSupplier millis) {
    this.limits = limits;
    this.novelty = novelty;
    this.millis = millis;
    this.schedules = limits.learned().schedules();
  }

  int schedules() {
    return schedules;
  }

  /** Returns the real time after which the next schedule is abandoned. */
  long scheduleMillis() {
    return limits.millis() == 0
        ? Limits.SCHEDULE_MILLIS
        : limits.millis() - millis.getAsLong() + GRACE_MILLIS;
  }

  /** Counts a schedule that has run to its end, or one of the stalls. */
  void onEnded(Attempt.Kind kind, Outcome outcome) {
    count(outcome.outsideCause());
    if (kind == Attempt.Kind.ORDINARY) {
      completed++;
      novelty.add(outcome);
    } else {
      novelty.addStall(outcome);
    }
  }

  /** Counts a schedule that was given up, or cut off at its time limit. */
  @Nullable Stop onAbandoned(Outcome outcome) {
    String reason =
        outcome.ending() instanceof Ending.Abandoned given
            ? given.reason()
            : Ending.Abandoned.TIME_LIMIT;
    boolean overTime = reason.equals(Ending.Abandoned.TIME_LIMIT);
    if (overTime && limits.millis() > 0) {
      long last = Math.max(GRACE_MILLIS, millis.getAsLong() - millisOfEnded);
      boolean othersWereShort = completed > 0 && millisOfEnded / schedules < last / 10;
      if (outcome.outsideCause() != null || completed == 0) {
        count(outcome.outsideCause());
      }
      return othersWereShort ? Stop.LAST_WAS_ENDLESS : Stop.TIME;
    }
    count(reason);
    abandoned++;
    String remedy = overTime ? "; the option for gives them more time" : "; let them end to go on";
    return abandoned < MAX_ABANDONED ? null : Stop.early("it has " + reason + remedy);
  }

  /** Counts a schedule that may hang. Each takes long, so without a time limit only a few may. */
  @Nullable Stop onDoubtful(Doubt doubt, Outcome outcome, boolean hasPassed) {
    count(outcome.outsideCause());
    doubts++;
    int allowed =
        Math.max(doubt.limit, limits.exact() ? limits.schedules() / SCHEDULES_PER_DOUBT : 0);
    boolean hopeless = doubt == Doubt.WORKS && !hasPassed;
    return (limits.millis() == 0 && (hopeless || doubts >= allowed))
        ? Stop.early(doubt.reason)
        : null;
  }

  private void count(@Nullable String outsideCause) {
    schedules++;
    millisOfEnded = millis.getAsLong();
    if (outsideCause != null) {
      uncontrolled++;
      outside = outside == null ? outsideCause : outside;
      RunNotices.add(Notice.Kind.WARNING, "outside the scheduler's control: " + outsideCause + ".");
    }
  }

  /** Notes the slowest class initializer of a schedule. */
  void onInitializer(InitializerTimes.@Nullable Cost cost) {
    if (cost != null && cost.millis() >= SLOW_MILLIS) {
      millisInInitializers += cost.millis();
      slowest = (slowest == null || cost.millis() > slowest.millis()) ? cost : slowest;
    }
  }

  /** Returns a sentence about a class initializer that has taken most of the time, if one has. */
  @Nullable String describeCost(String subject, boolean isProgram, Stop stop) {
    if (slowest == null
        || stop.kind() == Stopped.FAILURE
        || stop.sequel() != Stop.Sequel.NONE
        || !(isProgram || stop.kind() == Stopped.TIME)
        || 2 * millisInInitializers < millis.getAsLong()) {
      return null;
    }
    return "the class initializer of "
        + slowest.className()
        + " took most of the time for "
        + subject
        + ", so few schedules could run."
        + (isProgram
            ? " Each schedule of a program initializes its classes again; a test does so only once."
            : "");
  }

  /** Returns the limit that the search has reached. */
  @Nullable Stop check(boolean hasStallsLeft) {
    boolean extended =
        schedules < limits.schedules() + limits.extraSchedules() && novelty.showsNewOrders();
    if (schedules >= limits.schedules() && !extended) {
      return Stop.SCHEDULES;
    } else if (!limits.exact() && novelty.isExhausted() && !hasStallsLeft) {
      return Stop.NOTHING_NEW;
    } else if (limits.millis() > 0 && millis.getAsLong() >= limits.millis()) {
      return Stop.TIME;
    }
    return limits.hasOwnJvm() ? Stop.NEXT_SCHEDULE : null;
  }

  /** Returns what a report says about the subject if its search ends now. */
  ExploredTest entry(String subject, Stop stop) {
    if (stop.equals(Stop.SKIPPED) || stop.equals(Stop.ONE_THREAD)) {
      return ExploredTest.notExplored(subject, Objects.requireNonNull(stop.reason()));
    }
    ExploredTest test =
        new ExploredTest(
            subject,
            schedules,
            novelty.distinct(),
            uncontrolled,
            millis.getAsLong(),
            stop.kind(),
            stop.reason(),
            outside,
            null);
    Reason cause = stop.reason();
    return completed > 0
        ? test
        : test.stoppedBy(
            Stopped.NOT_EXPLORED,
            cause == null ? Reason.NONE_ENDED_IN_TIME : Reason.noneEnded(cause));
  }
}
