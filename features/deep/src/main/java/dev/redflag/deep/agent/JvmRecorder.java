package dev.redflag.deep.agent;

import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.tests.TestId;
import dev.redflag.agent.tests.TestNode;
import dev.redflag.analysis.run.Notice;
import dev.redflag.deep.frameworks.TestOrigins;
import dev.redflag.report.session.TestJvmMark;
import java.io.IOException;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** Records in the ordinary run what another JVM needs in order to repeat its tests. */
final class JvmRecorder implements TestOrigins.Listener {
  private final TestLog log;
  private final Options options;
  private final long started = System.currentTimeMillis();
  private final String classPath = System.getProperty("java.class.path", "");

  /** Guarded by this object, like the next field. */
  private @Nullable Properties early;

  private boolean isRecorded;

  JvmRecorder(TestLog log, Options options) {
    this.log = log;
    this.options = options;
  }

  /** Notes the system properties that a build has set, before a test can change them. */
  synchronized Properties onFrameworkLoad() {
    Properties known = early;
    if (known == null) {
      known = (Properties) System.getProperties().clone();
      early = known;
    }
    return known;
  }

  @Override
  public void onSuiteSetUp(String className) {
    log.addOnce(TestLog.Kind.SUITE_SET_UP, className, "");
  }

  @Override
  public void onTest(String name, TestOrigins.Origin origin, TestNode node) {
    String key = TestPlan.keyOf(name);
    log.addOnce(
        TestLog.Kind.ORIGIN,
        key,
        String.join(" ", origin.framework().name(), origin.engine(), origin.container()));
    if (!origin.maySkip()) {
      log.addOnce(TestLog.Kind.UNSKIPPABLE, key, "");
    }
    recordJvm(TestId.classOf(key), node);
  }

  private synchronized void recordJvm(String testClass, TestNode node) {
    if (isRecorded) {
      return;
    }
    isRecorded = true;
    try {
      // A JVM that a test has started belongs to that test, which is not repeated.
      if (options.launch() == null || TestJvmMark.leave(options.launch())) {
        RecordedJvm.capture(testClass, classPath, onFrameworkLoad(), node.parameters(), started)
            .writeTo(options.deep(), log.jvm);
      }
    } catch (IOException e) {
      RunNotices.add(
          Notice.Kind.INCOMPLETE,
          "a test JVM could not be recorded for its repetition (" + e + ").");
    }
  }
}
