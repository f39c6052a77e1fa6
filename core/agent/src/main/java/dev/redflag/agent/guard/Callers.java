package dev.redflag.agent.guard;

import dev.redflag.analysis.finding.Frames;
import dev.redflag.runtime.thread.OwnPackages;
import dev.redflag.runtime.thread.Prefixes;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the tools whose own effects do not count, by the nearest frame outside the JDK. */
final class Callers {
  /** These talk to the build tool, attach an agent, or ask the system for its name. */
  private static final Prefixes TOOLS =
      Prefixes.of(
          "org.apache.maven.surefire.",
          "org.gradle.",
          "com.intellij.rt.",
          "org.eclipse.jdt.internal.junit.",
          "net.bytebuddy.agent.",
          "org.jacoco.",
          "org.sqlite.util.",
          "com.sun.jna.NativeLibrary");

  /** These keep logs and caches of their own. Derby's class writes only {@code derby.log}. */
  private static final Prefixes LOGGERS =
      Prefixes.of(
          "java.util.logging.",
          "ch.qos.logback.",
          "org.apache.log4j.",
          "org.apache.logging.",
          "org.jboss.logmanager.",
          "org.tinylog.",
          "org.apache.derby.impl.services.stream.",
          "net.jqwik.");

  private static final Prefixes DOCKER_CLIENTS =
      Prefixes.of("org.testcontainers.", "com.github.dockerjava.");

  private Callers() {}

  /** Returns true if the current thread has an effect on behalf of a tool. */
  static boolean excuse(Effect effect) {
    for (StackTraceElement frame : new Throwable().getStackTrace()) {
      String name = frame.getClassName();
      if (TOOLS.match(name) || (effect.kind() == Effect.Kind.FILE && LOGGERS.match(name))) {
        return true;
      } else if (!Frames.isJdk(name) && !OwnPackages.contains(name)) {
        return effect.kind() != Effect.Kind.HOST
            && DOCKER_CLIENTS.match(name)
            && hasTestcontainers();
      }
    }
    return false;
  }

  /** Returns true if the current thread is in a JDBC driver. Rehearsals have such classes too. */
  static boolean includeDriver() {
    return include(
        "java\\.sql\\..*|(?!dev\\.redflag\\.).*\\.jdbc\\d*\\..*(Driver|Connection|Statement|ResultSet).*#.*");
  }

  /** Returns true if the current thread initializes a class, which a JVM does only once. */
  static boolean includeInitializer() {
    return include(".*#<clinit>");
  }

  /** Returns true if the current thread opens a database, provided that it is in a driver. */
  static boolean includeConnect() {
    return include(".*#(connect|getConnection)");
  }

  private static boolean include(String method) {
    Predicate<String> matches = Pattern.compile(method).asMatchPredicate();
    return Stream.of(new Throwable().getStackTrace())
        .anyMatch(frame -> matches.test(frame.getClassName() + '#' + frame.getMethodName()));
  }

  /** Testcontainers asks Docker only for containers of its own. */
  private static boolean hasTestcontainers() {
    return ClassLoader.getSystemResource("org/testcontainers/DockerClientFactory.class") != null;
  }
}
