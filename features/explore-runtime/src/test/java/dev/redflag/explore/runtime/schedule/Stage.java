package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.model.Points;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.Wait;
import dev.redflag.explore.runtime.strategy.Strategy;
import dev.redflag.runtime.mode.replay.Operation;
import dev.redflag.runtime.mode.replay.Rules;
import java.util.Set;

/** Plays the hooks' part for a scheduler whose threads never really run. */
final class Stage {
  static final long MILLI = VirtualClock.NANOS_PER_MILLI;

  final Scheduler scheduler;
  final ProgramThread main = new ProgramThread(new Thread(() -> {}, "main"));

  Stage(Strategy strategy) {
    this(strategy, Long.MAX_VALUE, Set.of());
  }

  Stage(Strategy strategy, long endlessAfter, Set<String> mustEnd) {
    Rules rules = new Rules(Rules.Granularity.FINE, endlessAfter, mustEnd, Set.of());
    scheduler =
        new Scheduler(
            new Settings(Settings.Kind.TEST, 1, 0, 0, rules, 0, Long.MAX_VALUE, Set.of(), 0),
            strategy);
    scheduler.addRoot(main);
  }

  static Point inProject(Operation operation, String subject) {
    return Points.of(Point.text(operation, subject, "a.Shop.sell(Shop.java:7)") + ";p");
  }

  static Point inLibrary(String subject) {
    return Points.of(Point.text(Operation.READ, subject, "lib.Cache.get(Cache.java:3)"));
  }

  ProgramThread start(String name) {
    ProgramThread thread = new ProgramThread(new Thread(() -> {}, name));
    scheduler.addChild(main, thread);
    return thread;
  }

  /** Like {@link #reach}, after a backward jump. */
  ProgramThread repeat(ProgramThread thread, Point point) {
    thread.iterations++;
    return reach(thread, point);
  }

  /** Stops a thread at a point, and returns the thread that runs next. */
  ProgramThread reach(ProgramThread thread, Point point) {
    thread.point = point;
    scheduler.arrive(thread, point.operation, point.subject, null);
    return next();
  }

  ProgramThread lock(ProgramThread thread, Object monitor) {
    thread.point = inProject(Operation.LOCK, "");
    scheduler.arrive(thread, Operation.LOCK, monitor, monitor);
    return next();
  }

  ProgramThread sleep(ProgramThread thread, long millis) {
    return block(thread, new Wait(Wait.Kind.TIME, null, millis() * MILLI + millis * MILLI));
  }

  ProgramThread park(ProgramThread thread) {
    return block(thread, new Wait(Wait.Kind.PERMIT, null, Wait.NEVER));
  }

  ProgramThread block(ProgramThread thread, Wait wait) {
    scheduler.block(thread, wait);
    return next();
  }

  ProgramThread next() {
    ProgramThread chosen = scheduler.dispatch();
    if (chosen != null) {
      chosen.wait = null;
      chosen.monitor = null;
    }
    return chosen;
  }

  long millis() {
    return scheduler.clock().now() / MILLI;
  }

  Ending.Hang hang() {
    return (Ending.Hang) scheduler.outcome().ending();
  }
}
