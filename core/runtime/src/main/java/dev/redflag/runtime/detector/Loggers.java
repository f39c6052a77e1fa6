package dev.redflag.runtime.detector;

import dev.redflag.runtime.thread.Prefixes;
import org.jspecify.annotations.NullMarked;

/**
 * The packages of logging frameworks, whose own synchronization orders a program only by accident.
 */
@NullMarked
public final class Loggers {
  private static final Prefixes PACKAGES =
      Prefixes.of(
          "org.slf4j.",
          "ch.qos.logback.",
          "org.apache.logging.log4j.",
          "org.apache.log4j.",
          "org.apache.commons.logging.",
          "org.jboss.logging.",
          "org.jboss.logmanager.");

  private Loggers() {}

  /** Returns whether a class belongs to a logging framework. */
  public static boolean contains(String className) {
    return PACKAGES.match(className);
  }
}
