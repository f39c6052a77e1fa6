package java.redflag;

import dev.redflag.predict.runtime.hook.ScheduleHooks;
import jdk.internal.vm.annotation.Hidden;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The entry points for the code that the options {@code predict}, {@code deadlocks} and {@code
 * atomicity} and the command {@code redflag confirm} insert.
 */
@NullMarked
public final class ScheduleHook {
  private ScheduleHook() {}

  /** Runs before a call that takes a lock; {@code tries} is true if the call can give up. */
  @Hidden
  public static void lockCall(int site, boolean tries) {
    ScheduleHooks.lockCall(site, tries);
  }

  /** Runs after a call that takes a lock. */
  @Hidden
  public static void lockReturned() {
    ScheduleHooks.lockCall(0, false);
  }

  /** Runs after {@code tryLock}. A failure reveals that another thread holds the lock. */
  @Hidden
  public static void triedLock(boolean acquired, int effectOfFailure) {
    unobserved(acquired ? 0 : effectOfFailure);
  }

  /** Runs before and after unobserved code. An effect of 0 means that there is none. */
  @Hidden
  public static void unobserved(int effect) {
    if (effect != 0) {
      ScheduleHooks.unobserved(effect);
    }
  }

  /** Runs before a virtual call, and returns the effect to pass to {@link #unobserved} after it. */
  @Hidden
  public static int calling(@Nullable Object receiver) {
    int effect = ScheduleHooks.visibility(receiver);
    unobserved(effect);
    return effect;
  }

  /** Runs before a call that may check or update a thread-safe container. */
  @Hidden
  public static void containerCall(@Nullable Object receiver, @Nullable Object key, int call) {
    ScheduleHooks.containerCall(receiver, key, call);
  }

  /** Runs before the read and the write that update a volatile field of an object or a class. */
  @Hidden
  public static void volatileAccess(@Nullable Object holder, Object field, int call) {
    if (holder != null) {
      ScheduleHooks.reportContainerCall(holder, field, call);
    }
  }

  /** Runs before a field access or call that is steered, or after a lock was taken. */
  @Hidden
  public static void arrive(@Nullable Object target, @Nullable Object key, int parties) {
    ScheduleHooks.steer(target, key, parties);
  }

  /** Runs before an array access that is steered. */
  @Hidden
  public static void arriveAtElement(@Nullable Object array, int index, int parties) {
    ScheduleHooks.steer(array, index, parties);
  }

  /** Runs after an access or call that is steered. */
  @Hidden
  public static void pass() {
    ScheduleHooks.steer(null, null, 0);
  }
}
