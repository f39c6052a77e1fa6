package dev.redflag.runtime.mode.explore.model;

/**
 * An instruction before which the scheduler may switch threads. Instrumented code names a point by
 * a string constant, so a class has the same points however often it is loaded.
 */
public final class Point {
  /** Stands for the position of a thread that has not reached any point yet. */
  public static final Point NONE = new Point(0, text(Operation.START, "", ""));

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

  /** The source line, in the form of a stack frame. */
  public final String location;

  /** Whether the operation changes nothing, judging by its name if it is a call. */
  public final boolean reads;

  /**
   * The name by which a data race activates this point: the field, or for an array access or a call
   * the method that contains it.
   */
  public final String trigger;

  /** Whether {@link #trigger} is racy. It changes only between schedules. */
  public volatile boolean racy;

  Point(int number, String text) {
    int first = text.indexOf(';');
    int second = text.indexOf(';', first + 1);
    this.number = number;
    this.text = text;
    this.operation = Operation.valueOf(text.substring(0, first));
    this.subject = text.substring(first + 1, second).intern();
    this.location = text.substring(second + 1);
    this.reads = operation == Operation.READ || (operation == Operation.CALL && isGetter(subject));
    boolean field = operation != Operation.CALL && !subject.endsWith("[]");
    this.trigger = field ? subject : methodOf(location);
  }

  /** Returns the constant that names a point. The JVM allows no semicolon in a name. */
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
