package dev.redflag.agent.mode.explore.search;

import dev.redflag.runtime.mode.explore.model.Dice;
import dev.redflag.runtime.mode.explore.model.Points;
import dev.redflag.runtime.mode.explore.schedule.Outcome;
import dev.redflag.runtime.mode.explore.schedule.Settings;
import dev.redflag.runtime.mode.explore.schedule.Settings.Outsiders;
import dev.redflag.runtime.mode.explore.schedule.VirtualClock;
import dev.redflag.runtime.mode.explore.strategy.Strategy;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.util.Set;

/**
 * The inputs that a schedule shares with its replays. The clock's start applies only to programs,
 * because the state that a test leaves behind must not see time run backwards.
 *
 * @param racy the triggers of the plain accesses that are scheduling points
 * @param limitMillis the real time after which a schedule is abandoned
 */
record Plan(
    Subject subject,
    long seed,
    long startNanos,
    long startMillis,
    Set<String> racy,
    Outsiders outsiders,
    long limitMillis) {

  private static final long NANOS_ORIGIN = 1_000_000_000_000L;

  static Plan of(Subject subject, long seed, Set<String> racy, Outsiders outsiders, long limit) {
    long nanos = NANOS_ORIGIN + (Dice.mix(seed) >>> 34);
    return new Plan(subject, seed, nanos, System.currentTimeMillis(), racy, outsiders, limit);
  }

  Plan with(Outsiders others, long limit) {
    return new Plan(subject, seed, startNanos, startMillis, racy, others, limit);
  }

  /** Runs the subject. The caller has the detector's hooks off, and gets them back so. */
  Outcome run(Strategy strategy) {
    Points.setRacy(racy);
    boolean program = subject.isProgram();
    long milli = VirtualClock.NANOS_PER_MILLI;
    Settings settings =
        new Settings(
            program,
            seed,
            program ? startNanos : (VirtualClock.freeNanos() / milli + 1) * milli,
            program ? startMillis : VirtualClock.freeMillis() + 1,
            outsiders,
            limitMillis,
            subject.toleratedExceptions());
    ThreadState state = Threads.current();
    state.inRuntime = false;
    try {
      return subject.run(settings, strategy);
    } finally {
      state.inRuntime = true;
    }
  }
}
