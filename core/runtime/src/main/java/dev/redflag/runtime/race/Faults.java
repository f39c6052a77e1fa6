package dev.redflag.runtime.race;

import dev.redflag.runtime.shadow.ShadowRoom;

/**
 * Errors of our own, caught at a hook's edge: counted, the first one told, never thrown into the
 * program. The heap may be full, so a handler must allocate nothing. That excludes string literals,
 * which the JVM creates at their first use.
 */
public final class Faults {
  private static volatile int count;
  private static volatile Throwable first;

  /** The class or method that was being handled at the first error, or null. */
  private static volatile String subject;

  private Faults() {}

  /**
   * Notes an error. A stack that overflowed in a hook, or a full heap, is the program's doing: it
   * is only counted. A thread that is stopped ({@code Thread.stop} of JDK 17) while it runs a hook
   * stops.
   */
  public static void caught(Throwable error) {
    caught(null, error);
  }

  /** Notes an error that occurred while a class or a method of that name was handled. */
  public static void caught(String name, Throwable error) {
    if (error instanceof StackOverflowError) {
      DroppedChecks.overflows++;
      return;
    }
    if (error instanceof OutOfMemoryError) {
      ShadowRoom.leftOut();
      return;
    }
    if (error instanceof Error stopped && isThreadDeath(error)) {
      throw stopped;
    }
    synchronized (Faults.class) {
      count++;
      if (first == null) {
        first = error;
        subject = name;
      }
    }
  }

  /**
   * Notes an error where threads are ordered. A stack that overflowed goes on into the program: it
   * then does not do what was to be ordered, or does not see its result. To go on without the order
   * would make false alarms.
   */
  public static void caughtOrdering(Throwable error) {
    if (error instanceof StackOverflowError overflow) {
      throw overflow;
    }
    lostOrder(error);
  }

  /**
   * Notes an error in what orders threads, or may: where memory ran out, the order is lost, and
   * what seems to be a race from then on need not be one.
   */
  public static void lostOrder(Throwable error) {
    lostOrder(null, error);
  }

  /** Notes an error that may have lost the happens-before edge of a JDK method of that name. */
  public static void lostOrder(String method, Throwable error) {
    if (error instanceof OutOfMemoryError) {
      ShadowRoom.giveUpOrder();
    } else {
      caught(method, error);
    }
  }

  /** By name: a later JDK may do without that class. */
  private static boolean isThreadDeath(Throwable error) {
    return error.getClass().getName().equals("java.lang.ThreadDeath");
  }

  /** Whether an order was lost for want of memory, so that no race can be reported any more. */
  public static boolean isOrderLost() {
    return ShadowRoom.isOrderGivenUp();
  }

  public static int count() {
    return count;
  }

  /** The first error, or null. */
  public static Throwable first() {
    return first;
  }

  /** Describes the first error and its place. There must be one. */
  public static String describeFirst() {
    StringBuilder text = new StringBuilder().append(first);
    StackTraceElement[] frames = first.getStackTrace();
    if (frames.length > 0) {
      text.append(" at ").append(frames[0]);
    }
    return (subject == null ? text : text.append(", for ").append(subject)).toString();
  }
}
