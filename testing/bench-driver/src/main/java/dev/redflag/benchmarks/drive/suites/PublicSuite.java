package dev.redflag.benchmarks.drive.suites;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A project whose tests or libraries are on Maven Central. {@code src/suites/pom.xml} lists its
 * jars.
 */
enum PublicSuite {
  /** Without two classes that mostly sleep, which would hide the cost. */
  COLLECTIONS("commons-collections4-4.5.0", false, "(?!.*(PassiveExpiring|LRU)MapTest).*Test"),

  /** Without the three classes that take minutes, and those that name other hosts. */
  TEXT(
      "commons-text-1.12.0",
      false,
      "(?!.*(ExtendedMessageFormat|DoubleFormat|TextStringBuilder"
          + "|(Url|Dns|Interpolator)StringLookup)Test).*Test"),

  /** Without its benchmarks, and one class that does not end outside the project's own build. */
  JEXL("commons-jexl3-3.4.0", false, "(?!.*(Performance|ScriptCallable)Test).*Test"),

  /** A Spring Boot application, without the tests that need other servers or optional jars. */
  CONFIG_SERVER(
      "spring-cloud-config-server-4.1.4",
      false,
      ".*\\.(ConfigClientO(n|ff)Integration|NativeConfigServerIntegration|encryption\\.[CEK]\\w+"
          + "|resource\\.\\w+|environment\\.(EnvironmentController|Jdbc|Native|Composite)\\w*)"
          + "Tests(\\$.*)?"),

  /** The start of a Spring Boot application with JPA. Its few sources are in {@code src/suites}. */
  APP_START(null, false, ".*Test"),

  /** Without one class whose sleeping tasks fill a shared pool, which can fail the next test. */
  FAILSAFE("failsafe-3.3.2", true, "(?!.*FutureCompletionTest).*Test");

  private final @Nullable String jar;
  private final boolean concurrent;
  private final String testClasses;

  PublicSuite(@Nullable String jar, boolean concurrent, String testClasses) {
    this.jar = jar;
    this.concurrent = concurrent;
    this.testClasses = testClasses;
  }

  /** Returns the name on the command line, which is also that of its Maven profile. */
  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the name of the project's own jar, without its extension, or null if it has none. */
  @Nullable String jar() {
    return jar;
  }

  /** Returns true if most of the tests use several threads. */
  boolean isConcurrent() {
    return concurrent;
  }

  /** Returns a regular expression for the names of the classes to run. */
  String testClasses() {
    return testClasses;
  }
}
