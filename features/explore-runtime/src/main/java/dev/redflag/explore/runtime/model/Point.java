package dev.redflag.explore.runtime.model;

import dev.redflag.runtime.mode.replay.Operation;
import dev.redflag.runtime.thread.Prefixes;

/**
 * An instruction before which the scheduler may switch threads. Instrumented code names a point by
 * a string constant, so a class has the same points however often it is loaded.
 */
public final class Point {
  /** Stands for the position of a thread that has not reached any point yet. */
  public static final Point NONE = new Point(0, text(Operation.START, "", ""));

  /** The flag of a point in the project's code. */
  public static final char PROJECT = 'p';

  /** The flag of a point in the project's test code. */
  public static final char TEST = 't';

  /** The flag of a point inside a loop that waits for a condition. */
  public static final char IN_LOOP = 'l';

  /** The flag of a point that schedule files of version 1 do not know. */
  public static final char SINCE_VERSION_2 = 'n';

  /** The flag of a point that belongs to an increment whose result is discarded. */
  public static final char INCREMENTS = 'i';

  /** The flag of a read or a call whose result alone decides whether its loop ends. */
  public static final char ONLY_EXIT = 'x';

  /** The flag of a read whose value alone decides the result of its method. */
  public static final char IN_GETTER = 'g';

  /**
   * Calls that a thread can repeat forever without getting closer to the end of its loop, and calls
   * whose arguments or results show whether it does.
   */
  private static final Prefixes IDLE_METHODS =
      Prefixes.of(
          "length",
          "lock",
          "unlock",
          "tryLock",
          "tryReadLock",
          "tryWriteLock",
          "tryOptimisticRead",
          "tryConvert",
          "tryAcquire",
          "poll",
          "offer",
          "acquire",
          "release",
          "set",
          "lazySet",
          "getAndSet",
          "compareAnd",
          "weakCompareAnd",
          "wait",
          "await",
          "signal",
          "sleep",
          "park",
          "unpark",
          "join",
          "interrupted");

  private static final String[] READING_METHODS = {
    "get", "is", "has", "contains", "size", "peek", "sum", "available", "activeCount"
  };

  /** A small number that is unique in this JVM. */
  public final int number;

  /** The constant in the instrumented code. */
  public final String text;

  public final Operation operation;

  /** The field, array type or method. It is interned, and may be empty. */
  public final String subject;

  /** The subject without its class. */
  public final String method;

  /** The source line, in the form of a stack frame. */
  public final String location;

  /** Whether the operation changes nothing, judging by its name if it is a call. */
  public final boolean reads;

  /**
   * The name by which a data race activates this point: the field, or for an array access or a call
   * the method that contains it.
   */
  public final String trigger;

  /** Whether this is a call that may bring a loop closer to its end. */
  public final boolean advances;

  public final boolean increments;
  public final boolean project;
  public final boolean test;
  public final boolean inLoop;
  public final boolean onlyExit;
  public final boolean inGetter;
  public final boolean sinceVersion2;

  /** Whether {@link #trigger} is racy. It changes only between schedules. */
  public volatile boolean racy;

  Point(int number, String text) {
    int first = text.indexOf(';');
    int second = text.indexOf(';', first + 1);
    this.number = number;
    this.text = text;
    this.operation = Operation.valueOf(text.substring(0, first));
    this.subject = text.substring(first + 1, second).intern();
    int end = Math.max(second, text.lastIndexOf(')')) + 1;
    this.location = text.substring(second + 1, end);
    this.project = text.indexOf(PROJECT, end) >= 0;
    this.test = text.indexOf(TEST, end) >= 0;
    this.inLoop = text.indexOf(IN_LOOP, end) >= 0;
    this.onlyExit = text.indexOf(ONLY_EXIT, end) >= 0;
    this.inGetter = text.indexOf(IN_GETTER, end) >= 0;
    this.sinceVersion2 = text.indexOf(SINCE_VERSION_2, end) >= 0;
    this.method = subject.substring(subject.lastIndexOf('.') + 1);
    this.reads = operation == Operation.READ || (operation == Operation.CALL && isGetter(subject));
    this.increments = text.indexOf(INCREMENTS, end) >= 0;
    this.advances =
        operation == Operation.CALL && !reads && !increments && !IDLE_METHODS.match(method);
    boolean field = operation != Operation.CALL && !subject.endsWith("[]");
    this.trigger = field ? subject : methodOf(location);
  }

  /** Returns true if two points differ at most in their line numbers and flags. */
  public boolean matches(Point other) {
    return this == other
        || (subject.equals(other.subject) && methodOf(location).equals(methodOf(other.location)));
  }

  /**
   * Returns the constant that names a point. The JVM allows no semicolon in a name. A semicolon and
   * flags may be appended to the result.
   */
  public static String text(Operation operation, String subject, String location) {
    return operation.name() + ';' + subject + ';' + location;
  }

  /** Returns the class and method of a location, without the file and the line. */
  public static String methodOf(String location) {
    int parenthesis = location.lastIndexOf('(');
    return parenthesis < 0 ? location : location.substring(0, parenthesis);
  }

  private static boolean isGetter(String method) {
    int name = method.lastIndexOf('.') + 1;
    for (String prefix : READING_METHODS) {
      if (method.startsWith(prefix, name)) {
        return !method.startsWith("getAnd", name);
      }
    }
    return false;
  }
}
