package dev.redflag.analysis.finding;

import dev.redflag.runtime.thread.Prefixes;
import dev.redflag.runtime.work.ToolPackages;
import org.jspecify.annotations.NullMarked;

/** Reads frames of stack traces, given as {@code com.acme.Cart.add(Cart.java:12)}. */
@NullMarked
public final class Frames {
  private static final Prefixes JDK = Prefixes.of("java.", "javax.", "jdk.", "sun.", "com.sun.");

  /** Frameworks that call the application's code. */
  private static final Prefixes CONTAINERS =
      Prefixes.of(
          "org.springframework.",
          "org.apache.catalina.",
          "org.apache.coyote.",
          "org.apache.tomcat.",
          "org.eclipse.jetty.",
          "io.undertow.",
          "io.netty.",
          "io.vertx.",
          "jakarta.servlet.",
          "reactor.",
          "kotlin.coroutines.",
          "kotlinx.coroutines.",
          "org.codehaus.groovy.",
          "groovy.lang.",
          "scala.concurrent.",
          "scala.runtime.");

  private Frames() {}

  /** Returns true if a frame or class name belongs to the JDK. */
  public static boolean isJdk(String frame) {
    return JDK.match(frame);
  }

  /** Returns true if a frame belongs to a test framework, a build tool or another agent. */
  public static boolean isTool(String frame) {
    return ToolPackages.contains(frame);
  }

  /** Returns true if a frame rarely helps to understand a race, so that reports can fold it. */
  public static boolean isFramework(String frame) {
    return isJdk(frame) || isTool(frame) || CONTAINERS.match(frame);
  }

  /** Returns the class and method of a frame. Kotlin method names may contain parentheses. */
  public static String method(String frame) {
    int place = frame.lastIndexOf('(');
    return place < 0 ? frame : frame.substring(0, place);
  }

  /** Returns the class of a frame, or an empty string if it names none. */
  public static String className(String frame) {
    String method = method(frame);
    return method.substring(0, Math.max(0, method.lastIndexOf('.')));
  }
}
