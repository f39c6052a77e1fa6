package dev.redflag.explore.runtime.hook;

import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.model.Points;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.ProgramThreads;
import dev.redflag.explore.runtime.model.SchedulerLock;
import dev.redflag.explore.runtime.schedule.Changes;
import dev.redflag.explore.runtime.schedule.Deaths;
import dev.redflag.explore.runtime.schedule.Progress;
import dev.redflag.explore.runtime.schedule.Scheduler;
import dev.redflag.explore.runtime.schedule.Turns;
import dev.redflag.runtime.mode.replay.Operation;
import dev.redflag.runtime.mode.replay.Rules;
import org.jspecify.annotations.Nullable;

/** The scheduling points: accesses, calls, monitors and loops. */
public final class PointHooks {
  /** The iterations without another step after which a loop is a scheduling point. */
  private static final int LOOP_ITERATIONS = 10_000;

  /** The same number once nothing has made progress for a while, so that a hang shows soon. */
  private static final int IDLE_LOOP_ITERATIONS = 100;

  /** The most steps inside one bulk operation of a JDK collection. */
  private static final int INNER_STEPS = 40;

  /** The point of a step in code that has no points of its own. */
  private static final Point INNER_READ = innerPoint(Operation.READ);

  private static final Point INNER_LOCK = innerPoint(Operation.LOCK);

  private PointHooks() {}

  private static Point innerPoint(Operation operation) {
    return Points.of(Point.text(operation, "", "()") + ';' + Point.SINCE_VERSION_2);
  }

  /** Returns the current thread if it is controlled and executes the program's code. */
  static @Nullable ProgramThread controlled() {
    ProgramThread me = ProgramThreads.current();
    return (me != null && isControlled(me)) ? me : null;
  }

  /** Returns true if the current thread is controlled and executes the program's code. */
  static boolean isControlled(ProgramThread me) {
    if (me.unstarted) {
      ThreadHooks.awaitFirstTurn(me);
    }
    return me.controlled && !me.detectorState().inRuntime;
  }

  /** Returns the current thread if it is controlled, and throws if it must leave. */
  static @Nullable ProgramThread atPoint() {
    ProgramThread me = ProgramThreads.current();
    if (me == null) {
      return null;
    }
    boolean controlled = isControlled(me);
    Turns.checkExit(me, false);
    return controlled ? me : null;
  }

  /** Stops the current thread at a point, unless the schedule passes over it. */
  static void step(
      ProgramThread me, Point point, @Nullable Object target, @Nullable Object monitor) {
    boolean stops = !me.held.isPinned() && stopsAt(me, point);
    if (stops || !point.sinceVersion2) {
      me.point = point;
    }
    if (stops || (monitor != null && isHeldByOther(me, monitor))) {
      Turns.step(me, point.operation, target, monitor);
      Turns.checkExit(me, monitor != null);
    }
  }

  private static boolean stopsAt(ProgramThread me, Point point) {
    Scheduler scheduler = Turns.active();
    if (scheduler == null || scheduler.settings().isSetUp()) {
      return false;
    }
    return switch (scheduler.settings().rules().granularity()) {
      case DEEP, FINE -> true;
      case COARSE -> point.project || me.freshCall;
      case VERSION_1 -> !point.sinceVersion2;
    };
  }

  private static boolean isHeldByOther(ProgramThread me, Object monitor) {
    SchedulerLock.lock();
    try {
      Scheduler scheduler = Turns.schedulerOf(me);
      return scheduler != null && scheduler.isHeldByOther(monitor, me);
    } finally {
      SchedulerLock.unlock();
    }
  }

  /** Runs before a volatile access, or a static call that synchronizes. */
  public static void onPoint(String text) {
    ProgramThread me = atPoint();
    if (me != null) {
      Point point = Points.of(text);
      Changes.onUse(point.subject, point.increments);
      step(me, point, point.subject, null);
      if (point.operation == Operation.CALL) {
        Deaths.await(); // The method may count or list threads.
      }
    }
  }

  /** Runs before a plain access. */
  public static void onAccess(String text) {
    if (Points.anyRacy() && Points.of(text).racy) {
      onPoint(text);
    } else if (Changes.isWatching()) {
      Point point = Points.of(text);
      Changes.onUse(point.subject, point.increments);
    }
  }

  /** Runs before a call on an object that may be a synchronizer or a JDK collection. */
  public static void onCall(@Nullable Object receiver, String text) {
    ProgramThread me = receiver == null ? null : atPoint();
    if (me == null || receiver == null) {
      return;
    }
    Point point = Points.of(text);
    if (point.advances) {
      Progress.count();
    } else if (Changes.isWatching()) {
      Changes.onUse(receiver, point.increments);
      Changes.onStore(Receivers.permitsOf(receiver));
    }
    me.lockSites.onCall(me, receiver, point);
    Receivers.Kind kind = Receivers.kindOf(receiver.getClass());
    if (kind != Receivers.Kind.PLAIN || point.racy) {
      JdkPoints.onCall(me, receiver);
      boolean locks = Receivers.takesMonitor(kind, point.subject);
      step(me, point, receiver, locks ? receiver : null);
      if (kind == Receivers.Kind.CONCURRENT || kind == Receivers.Kind.SYNCHRONIZED) {
        MemoryHooks.onSharedCall(me, point);
      }
      if (kind == Receivers.Kind.THREAD) {
        Deaths.await();
      } else if (kind == Receivers.Kind.CONCURRENT && point.project && Receivers.isBulk(point)) {
        me.innerSteps = INNER_STEPS;
        me.target = receiver;
      }
    }
  }

  /** Runs before a framework calls an object that may be a synchronizer or a concurrent map. */
  public static void onFrameworkCall(@Nullable Object receiver, String text) {
    // A mocking library may instrument Object.equals, which the scheduler itself calls.
    ProgramThread me = (receiver == null || SchedulerLock.isHeld()) ? null : controlled();
    if (me != null
        && receiver != null
        && me.call != Point.NONE
        && Receivers.kindOf(receiver.getClass()) == Receivers.Kind.CONCURRENT) {
      JdkPoints.onCall(me, receiver);
      stepIfDeep(me, Points.of(text), receiver, null);
    }
  }

  /** The step does not count as the first one of its call, which other schedules have too. */
  private static void stepIfDeep(
      ProgramThread me, Point point, Object target, @Nullable Object monitor) {
    Scheduler scheduler = Turns.active();
    if (scheduler == null || me.held.isPinned()) {
      return;
    } else if (scheduler.settings().rules().granularity() != Rules.Granularity.DEEP) {
      scheduler.referee().onUntriedOrder();
      return;
    }
    boolean fresh = me.freshCall;
    me.freshCall = false;
    step(me, point, target, monitor);
    me.freshCall = fresh;
  }

  /** Runs before project code makes a call, and returns the argument for {@link #onReturn}. */
  public static @Nullable Object onEnter(String text) {
    ProgramThread me = ProgramThreads.current();
    if (me == null) {
      return null;
    }
    me.outerCall = me.call;
    me.call = Points.of(text);
    me.freshCall = true;
    return me.outerCall;
  }

  /** Runs after a call that project code has made, unless it throws. */
  public static void onReturn(@Nullable Object outerCall) {
    ProgramThread me = outerCall == null ? null : ProgramThreads.current();
    if (me != null && outerCall != null) {
      me.call = (Point) outerCall;
      me.freshCall = false;
      me.innerSteps = 0;
      me.target = null;
    }
  }

  /** Runs before a concurrent collection of the JDK goes on to its next element. */
  public static void onElement() {
    ProgramThread me = ProgramThreads.current();
    if (me != null && me.innerSteps > 0 && isControlled(me)) {
      me.innerSteps--;
      Object collection = me.target;
      step(me, INNER_READ, collection, null);
      me.target = collection;
    }
  }

  /** Runs before a call that may block, to record where the thread is. */
  public static void onBlockingCall(String text) {
    ProgramThread me = controlled();
    if (me != null) {
      me.point = Points.of(text);
    }
  }

  /** Runs before a backward jump. */
  public static void onLoop(String text) {
    ProgramThread me = atPoint();
    if (me == null) {
      return;
    }
    me.pinnedIterations += me.held.isPinned() ? 1 : 0;
    me.iterations += me.held.isPinned() ? 0 : 1;
    int limit = Changes.isStill() ? IDLE_LOOP_ITERATIONS : LOOP_ITERATIONS;
    if (me.iterations >= limit || me.pinnedIterations >= 100 * limit) {
      me.pinnedIterations = 0;
      me.point = Points.of(text);
      Turns.step(me, Operation.LOOP, null, null);
      Turns.checkExit(me, false);
    }
  }

  /** Runs before each jump or instruction that may enter a loop that calls {@link #onIteration}. */
  public static void onLoopEntry(int loop) {
    ProgramThread me = ProgramThreads.current();
    if (me != null) {
      me.cycle.onEntry(loop);
    }
  }

  /** Counts an iteration as progress, unless the loop's variables go round in a circle. */
  public static void onIteration(@Nullable Object reference, long numbers, int loop) {
    ProgramThread me = ProgramThreads.current();
    if (me != null) {
      me.cycle.onIteration(loop, reference, numbers);
    }
    if (me == null || !me.cycle.isCircling()) {
      Progress.count();
    }
  }

  /**
   * Runs when a loop that calls {@link #onIteration} stores a number in a field.
   *
   * @param computed whether the number is the result of arithmetic
   */
  public static void onLoopStore(long value, boolean computed, int loop) {
    ProgramThread me = ProgramThreads.current();
    if (me != null) {
      me.cycle.onStore(loop, value);
    }
    if (me != null && me.cycle.isCircling()) {
      return;
    }
    if (computed) {
      Progress.count();
    } else {
      Changes.onStore(value);
    }
  }

  /** Runs before {@code Thread.yield} and {@code Thread.onSpinWait}. */
  public static void onYield() {
    ProgramThread me = controlled();
    if (me != null) {
      Turns.step(me, Operation.YIELD, null, null);
      Turns.checkExit(me, false);
    }
  }

  /**
   * Runs before {@code monitorenter}.
   *
   * @param text the point, or null if the thread stops only if the monitor is taken
   */
  public static void onMonitorEnter(@Nullable Object monitor, @Nullable String text) {
    ProgramThread me = ProgramThreads.current();
    if (me == null || monitor == null) {
      return;
    }
    boolean controlled = isControlled(me) && !me.held.contains(monitor);
    if (text != null) {
      Turns.checkExit(me, false);
    }
    if (controlled && text != null) {
      IdentityHashes.assign(monitor); // The detector is about to hash it.
      Point point = Points.of(text);
      me.lockSites.onMonitorEnter(me, monitor, point);
      step(me, point, monitor, monitor);
    } else if (controlled && isHeldByOther(me, monitor)) {
      Turns.step(me, Operation.LOCK, monitor, monitor);
      Turns.checkExit(me, true);
    }
    me.held.push(monitor, false);
  }

  /**
   * Runs before {@code monitorenter} in a test framework or a stream of the JDK. The thread stops
   * if project code has just called it, or if the thread holds another monitor and so risks a
   * deadlock.
   */
  public static void onForeignMonitorEnter(@Nullable Object monitor, boolean stopsIfNested) {
    ProgramThread me = monitor == null ? null : controlled();
    if (me != null && monitor != null && !me.held.contains(monitor)) {
      if (me.freshCall || (stopsIfNested && !me.held.isEmpty())) {
        step(me, INNER_LOCK, monitor, monitor);
      } else if (me.call != Point.NONE && !stopsIfNested) {
        stepIfDeep(me, INNER_LOCK, monitor, monitor);
      }
    }
    onMonitorEnter(monitor, null);
  }

  /**
   * Runs at the start of a method that loads or initializes a class, or that the JVM has
   * synchronized.
   */
  public static void onPin(@Nullable Object monitor) {
    ProgramThread me = ProgramThreads.current();
    if (me != null) {
      me.held.push(monitor, true);
    }
  }

  /** Runs after {@code monitorexit}, and at the end of a method that called {@link #onPin}. */
  public static void onExit() {
    ProgramThread me = ProgramThreads.current();
    if (me != null) {
      me.held.pop();
    }
  }
}
