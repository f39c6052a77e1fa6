package dev.redflag.production.runtime.sampling;

import dev.redflag.runtime.memory.Memory;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one stack trace for each kind of exception that a race in a JDK collection causes. Until
 * the agent has taken it, further exceptions of that kind cost nothing. A trace that a race on this
 * table loses is replaced by the next one.
 */
@NullMarked
public final class FailureTraces {

  /** The exceptions whose constructors call {@link #record}. */
  public static final List<Class<?>> KINDS =
      List.of(
          Memory.jdkClass("java.util.ConcurrentModificationException"),
          ArrayIndexOutOfBoundsException.class,
          IndexOutOfBoundsException.class,
          Memory.jdkClass("java.util.NoSuchElementException"),
          ClassCastException.class,
          NullPointerException.class,
          NumberFormatException.class);

  private static final StackTraceElement[] @Nullable [] TRACES =
      new StackTraceElement[KINDS.size()][];

  private FailureTraces() {}

  /** Records a new exception. A subclass is ignored, because its methods are the program's code. */
  public static void record(Throwable exception) {
    int kind = KINDS.indexOf(exception.getClass());
    if (kind >= 0 && TRACES[kind] == null) {
      try {
        StackTraceElement[] trace = exception.getStackTrace();
        synchronized (TRACES) {
          TRACES[kind] = trace;
        }
      } catch (VirtualMachineError exhausted) {
        // The program must get its own exception.
      }
    }
  }

  /** Removes and returns the trace of one of the {@link #KINDS}. */
  public static StackTraceElement @Nullable [] take(Class<?> kind) {
    synchronized (TRACES) {
      StackTraceElement[] trace = TRACES[KINDS.indexOf(kind)];
      TRACES[KINDS.indexOf(kind)] = null;
      return trace;
    }
  }
}
