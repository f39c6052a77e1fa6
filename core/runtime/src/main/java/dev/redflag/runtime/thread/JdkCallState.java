package dev.redflag.runtime.thread;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the JDK model remembers about a thread between two hooks. Only that thread accesses it. The
 * fields that every access or every synchronization needs are in {@link ThreadState} instead.
 */
@NullMarked
public final class JdkCallState {
  /** The map iterators and entry sets that the thread used last. */
  public @Nullable RecentIterators iterators;

  /** The calls in progress that run a callback, or may throw after they have made a change. */
  public @Nullable TriedCalls tried;

  /** The last of those calls that has returned, for the hook that then receives its result. */
  public TriedCalls.@Nullable Call returnedCall;

  /** Receives the thread's synchronization while it may run a callback; otherwise null. */
  public @Nullable CallbackOrder callbacks;

  /** While this is set, reads of a state are not recorded, and their races have this doubt. */
  public @Nullable String doubtOfReads;

  /** While this is set, a read of a state belongs to a call that writes it, and is reported so. */
  public boolean readsForWrite;

  /** The site of the call on a synchronized wrapper that the thread is making, or 0. */
  public int wrapperSite;

  /** The synchronized wrappers that are arguments of calls in progress. */
  public @Nullable WrappedArguments wrapped;

  /** The array that a call in progress has passed to the JDK. */
  public @Nullable LentArray lent;

  /** True if the park or unpark that the thread is about to call belongs to a class with rules. */
  public boolean waitIsCovered;

  /** Describes the JDK call of the thread's last wait, if no rule covers that call. */
  public @Nullable String unmodelledWait;

  /** The epoch in which the thread last validated a stamp that it may validate again, or 0. */
  public long looseStampEpoch;

  JdkCallState() {}

  /** Returns {@link #iterators}, which is created on first use. */
  public RecentIterators recentIterators() {
    if (iterators == null) {
      iterators = RecentIterators.make();
    }
    return iterators;
  }

  /** Returns {@link #tried}, which is created on first use. */
  public TriedCalls triedCalls() {
    if (tried == null) {
      tried = new TriedCalls(this);
    }
    return tried;
  }

  /** Returns {@link #wrapped}, which is created on first use. */
  public WrappedArguments wrappedArguments() {
    if (wrapped == null) {
      wrapped = new WrappedArguments();
    }
    return wrapped;
  }
}
