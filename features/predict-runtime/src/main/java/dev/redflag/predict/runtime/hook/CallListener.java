package dev.redflag.predict.runtime.hook;

import dev.redflag.runtime.detector.Unobserved;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Receives the calls that the agent evaluates itself. Its methods run in the program's thread, with
 * the hooks turned off. By default they do nothing.
 */
@NullMarked
public interface CallListener {
  /** Returns the {@code Unobserved} constant for calls on objects of a class. */
  default int visibility(Class<?> receiver) {
    return Unobserved.NOTHING;
  }

  /**
   * Returns the result of {@link #visibility} if it is cached, or -1. It runs with the hooks on.
   */
  default int cachedVisibility(Class<?> receiver) {
    return -1;
  }

  /** Returns whether an object is a thread-safe container. It runs with the hooks on. */
  default boolean isContainer(Object receiver) {
    return false;
  }

  /** A call that checks or updates a thread-safe container is about to be made. */
  default void containerCall(ThreadState t, Object container, @Nullable Object key, int call) {}

  /**
   * A thread has reached a point at which its schedule is steered.
   *
   * @param target the object, array or receiver; null for a static field or a lock
   * @param key the first argument of a call, or the index of an array element
   * @param parties the sides of the finding that this point belongs to, one bit each
   */
  default void arrive(ThreadState t, @Nullable Object target, @Nullable Object key, int parties) {}

  /** The thread has executed the instruction at which it last arrived. */
  default void pass(ThreadState t) {}
}
