package dev.redflag.repeat.guard;

import dev.redflag.agent.context.CallStack;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.runtime.thread.OwnPackages;
import dev.redflag.runtime.thread.Prefixes;
import java.util.List;

/** On whose behalf a thread has an effect. The nearest frame outside the JDK decides. */
enum Caller {
  /**
   * It writes records that no test reads. Derby's class writes only {@code derby.log}, and the
   * store of preferences only what {@link Rule} has judged when it was put.
   */
  LOGGER(
      "java.util.logging.",
      "java.util.prefs.FileSystemPreferences",
      "ch.qos.logback.",
      "org.apache.log4j.",
      "org.apache.logging.",
      "org.jboss.logmanager.",
      "org.tinylog.",
      "org.slf4j.simple.",
      "org.apache.derby.impl.services.stream.",
      "org.jacoco.agent.",
      "net.jqwik.engine.recording.",
      "org.testcontainers.utility.TestcontainersConfiguration"),

  /** It reports the use of a library to its makers, or looks for a newer version. */
  USAGE_REPORT(
      "liquibase.analytics.",
      "com.hazelcast.internal.util.phonehome.",
      "net.sf.ehcache.util.UpdateChecker",
      "org.quartz.utils.UpdateChecker"),

  /** It attaches an agent, identifies the system or unpacks its library. */
  HELPER(
      "net.bytebuddy.agent.",
      "com.sun.jna.Native",
      "org.sqlite.util.",
      "org.sqlite.SQLiteJDBCLoader",
      "org.rocksdb.util.Environment",
      "org.xerial.snappy.OSInfo",
      "net.jpountz.util.Native"),

  /** It manages containers through Docker. The files that it writes are the test's. */
  CONTAINERS("org.testcontainers."),

  /** It connects the ordinary run to its build tool or IDE. A repetition has neither. */
  RUNNER(
      "org.apache.maven.surefire.",
      "org.gradle.",
      "worker.org.gradle.",
      "net.rubygrapefruit.",
      "com.intellij.rt.",
      "org.eclipse.jdt.internal.junit."),

  OTHER;

  private static final Prefixes DOCKER_CLIENTS =
      Prefixes.of("com.github.dockerjava.", "org.testcontainers.shaded.");

  /** A test that runs a build of its own calls these. */
  private static final Prefixes BUILDS = Prefixes.of("org.gradle.testkit.", "org.gradle.tooling.");

  @SuppressWarnings("ImmutableEnumChecker") // Prefixes is immutable.
  private final Prefixes classes;

  Caller(String... classes) {
    this.classes = Prefixes.of(classes);
  }

  static Caller ofCurrentThread() {
    List<String> stack = CallStack.trace().stream().map(StackTraceElement::getClassName).toList();
    boolean isInDocker = false;
    for (String name : stack) {
      // A Docker client works for whoever calls it.
      if (DOCKER_CLIENTS.match(name)) {
        isInDocker = true;
        continue;
      }
      for (Caller caller : values()) {
        if (caller.classes.match(name)) {
          return (caller == RUNNER && stack.stream().anyMatch(BUILDS::match)) ? OTHER : caller;
        }
      }
      if (!Frames.isJdk(name) && !OwnPackages.contains(name)) {
        return OTHER;
      }
    }
    // Testcontainers has threads that only call its Docker client.
    return (isInDocker && stack.stream().anyMatch(CONTAINERS.classes::match)) ? CONTAINERS : OTHER;
  }
}
