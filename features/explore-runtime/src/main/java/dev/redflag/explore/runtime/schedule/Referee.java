package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.Wait;
import dev.redflag.explore.runtime.schedule.Ending.Cause;
import dev.redflag.explore.runtime.strategy.Pollers;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides when a schedule ends, and how. Guarded by the scheduler's lock. */
public final class Referee {
  /** The steps that other threads may take after a test has returned. */
  private static final int STEPS_AFTER_TEST = 10_000;

  /** How many of those steps one step of a loop uses up. It stands for thousands of iterations. */
  private static final int LOOP_STEPS = 200;

  /** How often time may jump after {@code main} has returned. */
  private static final int JUMPS_AFTER_MAIN = 1_000;

  /** The steps of an endless loop that a trace keeps. */
  private static final int REPEATED_STEPS = 8;

  /** A thread that has run within this many steps is part of an endless loop. */
  private static final int RECENT_STEPS = 20_000;

  /** Slightly less than an hour, because a timeout of one hour has begun a moment ago. */
  private static final long LONG_WAIT_NANOS = 59 * 60_000 * VirtualClock.NANOS_PER_MILLI;

  /** Bounds the time that the stack traces of blocked threads cost a schedule that passes. */
  private static final int MAX_DESCRIPTIONS = 16;

  private final Settings settings;
  private final Roster roster;
  private final Trace trace;
  private final Progress progress;
  public final InitializerTimes initializers = new InitializerTimes();
  private final Throwables throwables = new Throwables();
  private final Set<String> uncaught = new HashSet<>();

  private @Nullable ProgramThread returned;
  private int sinceReturn;
  private @Nullable Ending ending;
  private @Nullable String outsideCause;
  private Set<String> survivors = Set.of();
  private boolean drewRandomNumbers;
  private boolean over;

  /** The blocked threads at the latest timeout, and the sum of their last steps. */
  private Ending.@Nullable Hang described;

  private long describedSince;
  private int descriptions;

  Referee(Settings settings, Roster roster, Trace trace, Progress progress) {
    this.settings = settings;
    this.roster = roster;
    this.trace = trace;
    this.progress = progress;
  }

  /** Notes why the schedule is not fully controlled. The first cause is kept. */
  public void markUncontrolled(String cause) {
    outsideCause = (outsideCause == null && !over) ? cause : outsideCause;
  }

  /** Notes that the program uses a random number. The thread that has the turn needs no lock. */
  public void onRandomNumber() {
    drewRandomNumbers = true;
  }

  /** Notes that the thread with the turn passes a point of deep schedules. It needs no lock. */
  public void onUntriedOrder() {
    if (roster.living.size() > 1) {
      trace.addUntriedOrder();
    }
  }

  /** Notes that the thread with the turn creates an exception. It needs no lock. */
  public void onCreated(Throwable error) {
    throwables.add(error, trace.steps().size());
  }

  /** Reports an exception that has ended a thread other than that of {@code main} or the test. */
  public void onUncaught(ProgramThread thread, Throwable error) {
    String type = error.getClass().getName();
    if (settings.rules().tolerates(type)) {
      uncaught.add(type);
    } else {
      fail(thread, error);
    }
  }

  /** Records the first exception. A test continues, so that its tear-down runs. */
  public void fail(ProgramThread thread, Throwable error) {
    if (ending == null && !settings.isSetUp()) {
      ending = new Ending.Thrown(thread.id, error);
      trace.close(throwables.stepsBefore(error), progress.longest());
      if (settings.isProgram()) {
        end(ending);
      }
    }
  }

  /** Notes that {@code main}, a test or a set-up has returned. */
  void onReturned(ProgramThread thread) {
    returned = thread;
  }

  /** Ends the schedule if a thread that starts to wait completes a cycle of locks. */
  void checkCycle(ProgramThread thread) {
    Ending.Hang cycle = over ? null : Hangs.cycleThrough(thread, roster.living);
    if (cycle != null) {
      end(cycle);
    }
  }

  /** Ends the schedule if it is finished. */
  void beforeStep() {
    if (returned != null && isFinished()) {
      end(new Ending.Passed());
    }
  }

  /** Returns true if the threads have repeated their steps for so long that they may never end. */
  boolean mayBeEndless() {
    return progress.repeated() > Progress.MIN_STEPS
        && !settings.isSetUp()
        && (returned == null || settings.isProgram());
  }

  /** Ends a schedule whose threads keep repeating their steps. */
  void endLoop(Cause cause, long steps) {
    List<StaleRead> stale = trace.staleReads();
    long lastNew =
        Math.max(
            progress.lastNovelStep(), stale.isEmpty() ? 0 : stale.get(stale.size() - 1).step());
    long kept = Math.min(lastNew + REPEATED_STEPS, Integer.MAX_VALUE);
    trace.close((int) kept, progress.longest());
    long since = Math.max(progress.lastNovelStep() + 1, steps - RECENT_STEPS);
    end(Hangs.describe(cause, roster.living, settings.rules(), since));
  }

  private boolean isFinished() {
    if (!settings.isProgram()) {
      return ++sinceReturn > STEPS_AFTER_TEST;
    }
    for (ProgramThread thread : roster.living) {
      if (!thread.thread.isDaemon() && !thread.isIdleWorker()) {
        return false;
      }
    }
    return true;
  }

  /** Ends a schedule in which no thread can run, if it need not wait for a deadline. */
  void beforeJump() {
    if (returned != null && !settings.isProgram()) {
      Ending.Hang left = Hangs.leftBehind(roster.living, settings.rules());
      end(left == null ? new Ending.Passed() : left);
    } else if (returned != null && sinceReturn > JUMPS_AFTER_MAIN) {
      end(new Ending.Abandoned("threads that never end after main has returned"));
    }
  }

  /** Notes that no thread can run until a wait gives up, at least an hour from now. */
  void checkLongWait(long now) {
    long earliest = Timekeeper.nextDeadline(roster.living);
    if (earliest == Wait.NEVER
        || earliest - now < LONG_WAIT_NANOS
        || returned != null
        || settings.isSetUp()
        || trace.longWait() != null) {
      return;
    }
    boolean givesUp = false;
    for (ProgramThread thread : roster.living) {
      if (thread.deadline() != Wait.NEVER && !thread.isBystander()) {
        if (!thread.awaitsEvent()) {
          return; // The program means to let this much time pass.
        }
        givesUp |= thread.deadline() == earliest;
      }
    }
    if (givesUp) {
      trace.setLongWait(
          Hangs.describe(Cause.BLOCKED, roster.living, settings.rules(), Long.MAX_VALUE));
    }
  }

  /** Notes who is blocked when only a timeout can end a wait, in case its thread then fails. */
  void noteTimeout() {
    long earliest = Timekeeper.nextDeadline(roster.living);
    if (earliest == Wait.NEVER || !trace.isOpen() || settings.isSetUp()) {
      return;
    }
    ProgramThread waiter = null;
    long blockedSince = 0;
    for (ProgramThread thread : roster.living) {
      if (thread.deadline() == earliest && (thread.awaitsEvent() || Pollers.polls(thread))) {
        waiter = (waiter == null || thread.index < waiter.index) ? thread : waiter;
      } else if (thread.deadline() == Wait.NEVER
          && !thread.isBystander()
          && !(thread.releasedMonitor() instanceof Thread)) {
        blockedSince += thread.lastStep;
      }
    }
    if (waiter == null) {
      return;
    } else if (blockedSince != describedSince) {
      describedSince = blockedSince;
      boolean describes = blockedSince > 0 && descriptions < MAX_DESCRIPTIONS;
      descriptions += describes ? 1 : 0;
      described =
          describes
              ? Hangs.describe(Cause.BLOCKED, roster.living, settings.rules(), Long.MAX_VALUE)
              : null;
    }
    trace.setTimeout(
        described == null ? null : new Trace.Timeout(trace.steps().size(), waiter.id, described));
  }

  void onLoop() {
    sinceReturn += (returned == null || settings.isProgram()) ? 0 : LOOP_STEPS;
  }

  void onJump() {
    sinceReturn += returned == null ? 0 : 1;
  }

  /** Ends the schedule. An earlier failure remains its result. A set-up does not hang. */
  public void end(Ending how) {
    if (!over && !(settings.isSetUp() && how.isFailure())) {
      over = true;
      ending = ending == null ? how : ending;
      survivors = roster.survivors();
      trace.setSlowestInitializer(initializers.slowest());
      trace.close(Integer.MAX_VALUE, progress.longest());
      Cleanup.assignExits(
          settings, how, returned == null ? roster.all.get(0) : returned, roster.all);
    }
  }

  boolean isOver() {
    return over;
  }

  Outcome outcome(boolean hasty) {
    return new Outcome(
        ending == null ? new Ending.Passed() : ending,
        trace,
        roster.byId(),
        outsideCause,
        hasty,
        survivors,
        uncaught,
        drewRandomNumbers,
        sinceReturn > STEPS_AFTER_TEST);
  }
}
