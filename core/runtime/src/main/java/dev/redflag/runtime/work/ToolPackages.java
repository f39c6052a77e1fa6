package dev.redflag.runtime.work;

import dev.redflag.runtime.thread.Prefixes;
import org.jspecify.annotations.NullMarked;

/** The packages of the tools that run beside the program. All names are binary class names. */
@NullMarked
public final class ToolPackages {
  /** The parts of build tools and IDEs that run inside a test JVM. */
  public static final Prefixes RUNNERS =
      Prefixes.of(
          "org.apache.maven.surefire.",
          "org.gradle.",
          "worker.org.gradle.",
          "com.intellij.rt.",
          "com.intellij.junit");

  /** The libraries that tests are written with. */
  public static final Prefixes TEST_LIBRARIES =
      Prefixes.of(
          "org.junit.",
          "junit.",
          "org.testng.",
          "org.spockframework.",
          "org.opentest4j.",
          "org.apiguardian.",
          "org.hamcrest.",
          "org.assertj.",
          "org.mockito.",
          "org.easymock.",
          "org.powermock.");

  /** Other Java agents. */
  private static final Prefixes AGENTS =
      Prefixes.of(
          "org.jacoco.",
          "io.opentelemetry.javaagent.",
          "com.newrelic.agent.",
          "com.newrelic.bootstrap.",
          "co.elastic.apm.agent.",
          "datadog.trace.agent.",
          "datadog.trace.bootstrap.",
          "com.dynatrace.",
          "org.aspectj.weaver.");

  /** The remaining build tools and code generators, and the libraries of agents. */
  private static final Prefixes OTHERS =
      Prefixes.of(
          "org.apache.maven.",
          "org.codehaus.plexus.",
          "org.eclipse.jdt.internal.junit",
          "net.bytebuddy.",
          "org.objenesis.",
          "com.vladium.emma.",
          "net.sourceforge.cobertura.",
          "com.newrelic.",
          "co.elastic.apm.",
          "datadog.",
          // JOL derives the layout of objects from its own classes, which must get no fields.
          "org.openjdk.jol.");

  /** Password hashes are slow by design, share nothing, and dominate the tests of a login. */
  private static final Prefixes PASSWORD_HASHES =
      Prefixes.of(
          "at.favre.lib.crypto.bcrypt.BCryptOpenBSDProtocol",
          "com.lambdaworks.crypto.SCrypt",
          "com.password4j.Argon2Function",
          "com.password4j.BcryptFunction",
          "com.password4j.ScryptFunction",
          "org.bouncycastle.crypto.generators.Argon2BytesGenerator",
          "org.bouncycastle.crypto.generators.BCrypt",
          "org.bouncycastle.crypto.generators.SCrypt",
          "org.mindrot.jbcrypt.BCrypt",
          "org.springframework.security.crypto.bcrypt.BCrypt",
          "org.wildfly.security.password.impl.BCryptPasswordImpl");

  /** The tools that stack traces leave out. Stored failure ids depend on exactly this list. */
  private static final Prefixes FOLDED =
      Prefixes.of(
          "org.junit.",
          "junit.",
          "org.testng.",
          "org.spockframework.",
          "org.mockito.",
          "org.assertj.",
          "org.awaitility.",
          "net.bytebuddy.",
          "org.jacoco.",
          "org.apache.maven.",
          "org.gradle.",
          "worker.org.gradle.",
          "com.intellij.",
          "org.eclipse.jdt.internal.junit");

  private ToolPackages() {}

  /** Returns true if a class is checked only when the option {@code includes} names it. */
  public static boolean isUnchecked(String className) {
    return TEST_LIBRARIES.match(className)
        || RUNNERS.match(className)
        || AGENTS.match(className)
        || OTHERS.match(className)
        || PASSWORD_HASHES.match(className);
  }

  /** Returns true for a class of a well-known Java agent. */
  public static boolean isAgent(String className) {
    return AGENTS.match(className);
  }

  /**
   * Returns true if a class, or a stack frame, belongs to a tool that runs or supports the tests.
   */
  public static boolean contains(String className) {
    return FOLDED.match(className);
  }
}
