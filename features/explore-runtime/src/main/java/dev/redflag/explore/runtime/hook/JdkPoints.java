package dev.redflag.explore.runtime.hook;

import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.model.Points;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.ProgramThreads;
import dev.redflag.explore.runtime.schedule.Scheduler;
import dev.redflag.explore.runtime.schedule.Turns;
import dev.redflag.runtime.mode.replay.Operation;
import java.util.Map;

/**
 * The points inside JDK methods that would otherwise finish before another thread could take part.
 */
public final class JdkPoints {
  private static final Point FORKED =
      Points.of(Point.text(Operation.CALL, "ForkJoinPool.signalWork", "()"));
  private static final Point GROWING =
      Points.of(Point.text(Operation.CALL, "ConcurrentHashMap.transfer", "()"));

  private JdkPoints() {}

  /**
   * Runs after a task has entered a fork/join pool, and after a worker has taken one. Without these
   * points, the submitter or the first worker would run all tasks itself.
   */
  public static void onForked() {
    ProgramThread me = PointHooks.controlled();
    if (me != null) {
      step(me, FORKED, FORKED);
    }
  }

  /**
   * Notes a call on a map. The growth of the JDK's own maps differs between runs, and is no point.
   */
  static void onCall(ProgramThread me, Object receiver) {
    if (receiver instanceof Map && me.calledMaps.find(receiver) == null) {
      me.calledMaps.add(receiver);
    }
  }

  /** Runs between an insertion into a concurrent map and its growth, which locks every bin. */
  public static void onGrowing(Object map) {
    ProgramThread me = ProgramThreads.current();
    if (me != null && me.calledMaps.find(map) != null && PointHooks.isControlled(me)) {
      step(me, GROWING, map);
    }
  }

  /** The step leaves the state of the enclosing call as it was. */
  private static void step(ProgramThread me, Point point, Object target) {
    Scheduler scheduler = Turns.active();
    if (scheduler == null || !scheduler.settings().rules().jdkPoints() || me.held.isPinned()) {
      return;
    }
    Point outerPoint = me.point;
    Object outerTarget = me.target;
    boolean fresh = me.freshCall;
    me.freshCall = false;
    me.point = point;
    // An aborted thread leaves at its next point, so that the JDK's object stays consistent.
    Turns.step(me, point.operation, target, null);
    me.point = outerPoint;
    me.target = outerTarget;
    me.freshCall = fresh;
  }
}
