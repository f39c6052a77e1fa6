package java.redflag;

import dev.redflag.explore.runtime.hook.ClockHooks;
import dev.redflag.explore.runtime.hook.FailureHooks;
import dev.redflag.explore.runtime.hook.IdentityHashes;
import dev.redflag.explore.runtime.hook.InitializerHooks;
import dev.redflag.explore.runtime.hook.JdkPoints;
import dev.redflag.explore.runtime.hook.PointHooks;
import dev.redflag.explore.runtime.hook.ThreadHooks;
import dev.redflag.explore.runtime.hook.WaitHooks;
import dev.redflag.explore.runtime.hook.WakeHooks;
import dev.redflag.explore.runtime.model.Dice;
import dev.redflag.explore.runtime.schedule.Changes;
import dev.redflag.explore.runtime.schedule.Progress;
import dev.redflag.runtime.hook.SyncHooks;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.Hidden;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The entry points for the code that exploration inserts. A replacement takes the receiver of the
 * call that it replaces as its first argument.
 */
@NullMarked
public final class ExploreHook {
  private ExploreHook() {}

  // ---- points -----------------------------------------------------------------------------------

  /** See {@link PointHooks#onPoint}. */
  public static void point(String point) {
    PointHooks.onPoint(point);
  }

  /** See {@link PointHooks#onAccess}. */
  public static void access(String point) {
    PointHooks.onAccess(point);
  }

  /** See {@link PointHooks#onCall}. */
  public static void call(@Nullable Object receiver, String point) {
    PointHooks.onCall(receiver, point);
  }

  /** See {@link PointHooks#onFrameworkCall}. */
  public static void frameworkCall(@Nullable Object receiver, String point) {
    PointHooks.onFrameworkCall(receiver, point);
  }

  /** See {@link PointHooks#onEnter}. */
  public static @Nullable Object enter(String call) {
    return PointHooks.onEnter(call);
  }

  /** See {@link PointHooks#onReturn}. */
  public static void returned(@Nullable Object outerCall) {
    PointHooks.onReturn(outerCall);
  }

  /** See {@link PointHooks#onElement}. */
  public static void element() {
    PointHooks.onElement();
  }

  /** Runs before a hash table reads a bin. Only a bin with an entry is an {@link #element}. */
  public static void bin(@Nullable Object[] table, int index) {
    if (table[index] != null) {
      PointHooks.onElement();
    }
  }

  /** See {@link JdkPoints#onForked}. */
  public static void forked() {
    JdkPoints.onForked();
  }

  /** See {@link JdkPoints#onGrowing}. */
  public static void growing(Object map) {
    JdkPoints.onGrowing(map);
  }

  /** See {@link PointHooks#onLoopEntry}. */
  public static void loopEntry(int loop) {
    PointHooks.onLoopEntry(loop);
  }

  /** Adds a variable to the hash for {@link #iteration}. */
  public static long mix(long hash, long value) {
    return Dice.mix(hash) + value;
  }

  /** See {@link PointHooks#onIteration}. */
  public static void iteration(@Nullable Object reference, long numbers, int loop) {
    PointHooks.onIteration(reference, numbers, loop);
  }

  /** See {@link PointHooks#onLoopStore}. */
  public static void loopStore(long value, boolean computed, int loop) {
    PointHooks.onLoopStore(value, computed, loop);
  }

  /** See {@link Changes#onAppend}. */
  public static void appending() {
    Changes.onAppend();
  }

  /** See {@link Progress#count}. */
  public static void counting() {
    Progress.count();
  }

  /** Runs before the program stores a value; see {@link Changes}. */
  public static void storing(int value) {
    Changes.onStore(value);
  }

  /** Runs before the program stores a value; see {@link Changes}. */
  public static void storing(long value) {
    Changes.onStore(value);
  }

  /** Runs before the program stores a value; see {@link Changes}. */
  public static void storing(float value) {
    Changes.onStore(Float.floatToRawIntBits(value));
  }

  /** Runs before the program stores a value; see {@link Changes}. */
  public static void storing(double value) {
    Changes.onStore(Double.doubleToRawLongBits(value));
  }

  /** Runs before the program stores a value; see {@link Changes}. */
  public static void storing(@Nullable Object value) {
    Changes.onStore(value);
  }

  /** Runs after an attempt to add an element to a queue. */
  public static void tried(boolean added) {
    if (added) {
      Progress.count();
    }
  }

  /** Runs after an attempt to take an element from a queue. */
  public static void tried(@Nullable Object taken) {
    tried(taken != null);
  }

  /** See {@link PointHooks#onBlockingCall}. */
  public static void blockingCall(String point) {
    PointHooks.onBlockingCall(point);
  }

  /** See {@link PointHooks#onLoop}. */
  public static void loop(String point) {
    PointHooks.onLoop(point);
  }

  /** See {@link PointHooks#onYield}. */
  public static void yielding() {
    PointHooks.onYield();
  }

  /** See {@link PointHooks#onMonitorEnter}. */
  public static void monitorEnter(@Nullable Object monitor, @Nullable String point) {
    PointHooks.onMonitorEnter(monitor, point);
  }

  /** See {@link PointHooks#onForeignMonitorEnter}. */
  public static void foreignMonitorEnter(@Nullable Object monitor, boolean stopsIfNested) {
    PointHooks.onForeignMonitorEnter(monitor, stopsIfNested);
  }

  /** See {@link InitializerHooks#onUse}. */
  public static void using(String chain, @Nullable String point) {
    InitializerHooks.onUse(chain, point);
  }

  /** See {@link InitializerHooks#onBegin}. */
  public static void initializing(String name, @Nullable String point) {
    InitializerHooks.onBegin(name, point);
  }

  /** See {@link InitializerHooks#onEnd}. */
  public static void initialized(String name) {
    InitializerHooks.onEnd(name);
  }

  /** See {@link PointHooks#onPin}. */
  public static void pin(@Nullable Object monitor) {
    PointHooks.onPin(monitor);
  }

  /** See {@link PointHooks#onExit}. */
  public static void exit() {
    PointHooks.onExit();
  }

  // ---- waits and wake-ups -----------------------------------------------------------------------

  /** Replaces {@code Unsafe.park}. */
  @Hidden
  public static void park(Object unsafe, boolean absolute, long time) {
    WaitHooks.park(absolute, time);
  }

  /** Replaces {@code Unsafe.unpark}. */
  public static void unpark(Object unsafe, @Nullable Object thread) {
    WakeHooks.unpark(thread);
  }

  /** Replaces {@link Thread#sleep(long)}. */
  @Hidden
  public static void sleep(long millis) throws InterruptedException {
    WaitHooks.sleep(millis, 0);
  }

  /** Replaces {@link Thread#sleep(long, int)}. */
  @Hidden
  public static void sleep(long millis, int nanos) throws InterruptedException {
    WaitHooks.sleep(millis, nanos);
  }

  /** Replaces {@code Thread.sleep(Duration)}, whose argument the caller has converted. */
  @Hidden
  public static void sleepNanos(long nanos) throws InterruptedException {
    if (nanos >= 0) {
      WaitHooks.sleep(nanos / 1_000_000, (int) (nanos % 1_000_000));
    }
  }

  /** Replaces {@link Object#wait(long, int)} in application code, and informs the detector. */
  @Hidden
  public static void checkedWait(Object monitor, long millis, int nanos)
      throws InterruptedException {
    SyncHooks.waiting(monitor);
    try {
      WaitHooks.waitOn(monitor, millis, nanos);
    } finally {
      SyncHooks.waited();
    }
  }

  /** Replaces {@link Hook#jdkWait(Object, long, int)}. */
  @Hidden
  public static void jdkWait(Object monitor, long millis, int nanos) throws InterruptedException {
    if (Threads.current().muted == 0) {
      checkedWait(monitor, millis, nanos);
    } else {
      WaitHooks.waitOn(monitor, millis, nanos);
    }
  }

  /** Replaces {@link Object#wait(long, int)} in JDK code whose monitors create no edges. */
  @Hidden
  public static void uncheckedWait(Object monitor, long millis, int nanos)
      throws InterruptedException {
    WaitHooks.waitOn(monitor, millis, nanos);
  }

  /** See {@link WaitHooks#endSpuriously}. */
  public static void awaited(@Nullable InterruptedException thrown) throws InterruptedException {
    WaitHooks.endSpuriously(thrown);
  }

  /** Replaces {@link Object#notify}. */
  @Hidden
  public static void notifyOne(Object monitor) {
    WakeHooks.notifyOn(monitor, false);
  }

  /** Replaces {@link Object#notifyAll}. */
  @Hidden
  public static void notifyEvery(Object monitor) {
    WakeHooks.notifyOn(monitor, true);
  }

  /** See {@link WakeHooks#onInterrupt}. */
  public static void interrupting(Thread thread) {
    WakeHooks.onInterrupt(thread);
  }

  // ---- threads ----------------------------------------------------------------------------------

  /** See {@link ThreadHooks#onStart}. */
  public static void starting(Thread thread) {
    ThreadHooks.onStart(thread);
  }

  /** See {@link ThreadHooks#onRun}. */
  public static void running() {
    ThreadHooks.onRun();
  }

  /** See {@link ThreadHooks#onEnding}. */
  public static void ending() {
    ThreadHooks.onEnding();
  }

  /** See {@link ThreadHooks#onEnd}. */
  public static void ended() {
    ThreadHooks.onEnd();
  }

  /** See {@link ThreadHooks#onAwaitTask}. */
  public static void awaitingTask(@Nullable Object queue) {
    ThreadHooks.onAwaitTask(queue);
  }

  /** See {@link ThreadHooks#onTask}. */
  public static void working() {
    ThreadHooks.onTask();
  }

  /** See {@link ThreadHooks#isInterrupted}. */
  public static boolean isInterrupted(boolean real, Thread thread) {
    return ThreadHooks.isInterrupted(real, thread);
  }

  /** See {@link ThreadHooks#stateOf}. */
  public static Thread.State stateOf(Thread.State real, Thread thread) {
    return ThreadHooks.stateOf(real, thread);
  }

  /**
   * Filters the answer to whether the JDK can use a continuation. A controlled virtual thread has
   * an operating system thread of its own, and blocks in I/O like a platform thread.
   */
  public static boolean usesContinuations(boolean real) {
    return real && !ThreadHooks.isControlled();
  }

  /** See {@link FailureHooks#dispatch}. */
  @Hidden
  public static void dispatchUncaught(
      Thread.UncaughtExceptionHandler handler, Thread thread, Throwable error) {
    FailureHooks.dispatch(handler, thread, error);
  }

  /** See {@link FailureHooks#onCreated}. */
  public static void created(Throwable error) {
    FailureHooks.onCreated(error);
  }

  /** See {@link ThreadHooks#onCollection}. */
  public static void collected() {
    ThreadHooks.onCollection();
  }

  /** See {@link ThreadHooks#onSpawn}. */
  public static void spawning() {
    ThreadHooks.onSpawn();
  }

  /** See {@link FailureHooks#onUncaught}. */
  public static void uncaught(Throwable error) {
    FailureHooks.onUncaught(error);
  }

  /** See {@link FailureHooks#onExit}. */
  public static void exiting(int status) {
    FailureHooks.onExit(status);
  }

  // ---- clocks and seeds -------------------------------------------------------------------------

  /** Replaces {@link System#nanoTime} in application code. */
  public static long nanoTime() {
    return ClockHooks.nanoTime(false);
  }

  /** Replaces {@link System#currentTimeMillis} in application code. */
  public static long currentTimeMillis() {
    return ClockHooks.currentTimeMillis(false);
  }

  /** Replaces {@link System#nanoTime} in the JDK and in test frameworks. */
  public static long jdkNanoTime() {
    return ClockHooks.nanoTime(true);
  }

  /** Replaces {@link System#currentTimeMillis} in the JDK and in test frameworks. */
  public static long jdkCurrentTimeMillis() {
    return ClockHooks.currentTimeMillis(true);
  }

  /** See {@link ClockHooks#nanosSince}. */
  public static long nanosSince(long epochSecond) {
    return ClockHooks.nanosSince(epochSecond);
  }

  /** See {@link ClockHooks#seed}. */
  public static long seed(long real) {
    return ClockHooks.seed(real);
  }

  /** See {@link ClockHooks#random}. */
  public static double random() {
    return ClockHooks.random();
  }

  /** See {@link ClockHooks#onRandomNumber}. */
  public static void drawing() {
    ClockHooks.onRandomNumber();
  }

  /** See {@link IdentityHashes#assign}. */
  public static void hashing(@Nullable Object object) {
    IdentityHashes.assign(object);
  }

  /** See {@link ClockHooks#threadId}. */
  public static long threadId(long real) {
    return ClockHooks.threadId(real);
  }
}
