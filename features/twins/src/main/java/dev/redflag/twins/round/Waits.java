package dev.redflag.twins.round;

import dev.redflag.agent.context.CallStack;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.twins.shared.CodeRoles;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Recognizes from its stack trace that a thread waits for the other twin. The hooks are off. */
final class Waits {
  /** What a thread does, and how long it must do so before it counts as held up. */
  enum Kind {
    OTHER(Long.MAX_VALUE),
    /**
     * It is blocked in a method of the JDK, such as {@code computeIfAbsent}, that the observer is
     * in.
     */
    OBSERVER(0),
    /** It waits inside a statement of an embedded database, or fails and tries again there. */
    ROW_LOCK(20),
    /** It waits for a database server, which may also be busy. */
    DATABASE_SERVER(400),
    /** It waits for a monitor, or inside a call of main code that the observer is in. */
    LOCK(250);

    private final long millis;

    Kind(long millis) {
      this.millis = millis;
    }
  }

  private static final long TRUST_MILLIS = 200;

  private final CodeRoles roles;
  private Kind last = Kind.OTHER;
  private long since;
  private long observed;

  /** Creates the observer of one thread. */
  Waits(CodeRoles roles) {
    this.roles = roles;
  }

  /**
   * Observes the thread, and returns what has held it up for long enough, or else {@code OTHER}.
   */
  Kind observe(Thread thread) {
    Thread.State state = thread.getState();
    List<StackTraceElement> stack = List.of(thread.getStackTrace());
    Kind kind =
        isInAgent(thread) ? Kind.OTHER : kindOf(state, stack, CallStack.trace(), roles::isMain);
    if (last == Kind.ROW_LOCK && executesStatement(stack)) {
      kind = last; // Only some moments of a retry show its exception.
    }
    long now = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    since = kind == last ? since : now;
    last = kind;
    observed = now;
    return now - since >= kind.millis ? kind : Kind.OTHER;
  }

  /**
   * Returns true if the thread was held up by the database a moment ago. Observing it at every site
   * would keep its row locked until the database's timeout.
   */
  boolean awaitsDatabase() {
    return (last == Kind.ROW_LOCK || last == Kind.DATABASE_SERVER)
        && observed - since >= last.millis
        && TimeUnit.NANOSECONDS.toMillis(System.nanoTime()) - observed < TRUST_MILLIS;
  }

  /** Returns true if the thread was waiting when it was last observed. */
  boolean wasWaiting() {
    return last != Kind.OTHER;
  }

  /** Notes that the thread has made progress. */
  void reset() {
    last = Kind.OTHER;
  }

  /** Classifies a thread by its state and stack trace, and by the observer's. */
  static Kind kindOf(
      Thread.State state,
      List<StackTraceElement> theirs,
      List<StackTraceElement> mine,
      Predicate<String> isMain) {
    if (theirs.isEmpty()) {
      return Kind.OTHER;
    }
    StackTraceElement top = theirs.get(0);
    if (state == Thread.State.RUNNABLE) {
      if (!executesStatement(theirs)) {
        return Kind.OTHER;
      }
      // H2 does not wait for a key of a unique index, but retries until its timeout.
      boolean retries =
          theirs.stream()
              .anyMatch(
                  frame ->
                      frame.getClassName().endsWith("Exception")
                          || frame.getMethodName().equals("rollbackTo"));
      if (retries) {
        return Kind.ROW_LOCK;
      }
      return awaitsInput(top) ? Kind.DATABASE_SERVER : Kind.OTHER;
    } else if (state == Thread.State.BLOCKED) {
      boolean isMine =
          Frames.isJdk(top.getClassName())
              && mine.stream()
                  .anyMatch(
                      frame ->
                          frame.getClassName().equals(top.getClassName())
                              && frame.getMethodName().equals(top.getMethodName()));
      return isMine ? Kind.OBSERVER : Kind.LOCK;
    } else if (executesStatement(theirs)) {
      return Kind.ROW_LOCK;
    }
    StackTraceElement call =
        theirs.stream().filter(frame -> isMain.test(frame.getClassName())).findFirst().orElse(null);
    boolean isInsideThatCall =
        mine.stream()
            .filter(frame -> isMain.test(frame.getClassName()))
            .skip(1)
            .anyMatch(frame -> frame.equals(call));
    return (state == Thread.State.WAITING && isInsideThatCall) ? Kind.LOCK : Kind.OTHER;
  }

  private static boolean executesStatement(List<StackTraceElement> stack) {
    return stack.stream()
        .anyMatch(
            frame ->
                frame.getClassName().endsWith("Statement")
                    && frame.getMethodName().startsWith("execute"));
  }

  /** A thread that waits for input is runnable, but in a native method of the I/O packages. */
  static boolean awaitsInput(StackTraceElement top) {
    return top.isNativeMethod()
        && (top.getClassName().startsWith("sun.nio.ch.")
            || top.getClassName().startsWith("io.netty."));
  }

  /** A thread that is at a meeting, or elsewhere in the agent, does not wait for the program. */
  static boolean isInAgent(@Nullable Thread thread) {
    ThreadState state = thread == null ? null : Threads.peek(thread);
    return state != null && state.inRuntime;
  }
}
