package dev.redflag.deep.agent;

import com.google.gson.Gson;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.tests.TestId;
import dev.redflag.analysis.run.Notice;
import dev.redflag.deep.frameworks.TestOrigins;
import dev.redflag.repeat.launch.TestSelection;
import dev.redflag.repeat.record.RecordedJvm;
import dev.redflag.repeat.record.TestLog;
import dev.redflag.repeat.record.TestPlan;
import dev.redflag.report.session.TestJvmMark;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** Records in the ordinary run what another JVM needs in order to repeat its tests. */
final class JvmRecorder implements TestOrigins.Listener {
  private final TestLog log;
  private final Options options;
  private final long started = System.currentTimeMillis();
  private final String classPath = System.getProperty("java.class.path", "");

  /**
   * By the settings of a framework, their number in the log. Guarded by this object, like all
   * below.
   */
  private final Map<Map<String, String>, String> numbers = new HashMap<>();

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

  private synchronized String numberOf(Map<String, String> parameters) {
    String number = numbers.get(parameters);
    if (number == null) {
      number = Integer.toString(numbers.size());
      numbers.put(parameters, number);
      log.add(TestLog.Kind.SETTINGS, number, new Gson().toJson(parameters));
    }
    return number;
  }

  @Override
  public void onSelected(String id, Map<String, String> parameters) {
    log.addOnce(TestLog.Kind.SELECTED, numberOf(parameters), TestSelection.normalize(id));
  }

  @Override
  public void onSuiteSetUp(
      String className, String id, Map<String, String> parameters, boolean isBefore) {
    log.addOnce(
        isBefore ? TestLog.Kind.SUITE_SET_UP : TestLog.Kind.SUITE_TEAR_DOWN,
        className,
        numberOf(parameters) + ' ' + id);
  }

  @Override
  public void onTest(String name, TestOrigins.Origin origin) {
    String key = TestPlan.keyOf(name);
    log.addOnce(TestLog.Kind.CONFIGURED, key, numberOf(origin.parameters()));
    log.addOnce(
        TestLog.Kind.ORIGIN,
        key,
        String.join(" ", origin.framework().name(), origin.engine(), origin.container()));
    origin.limits().forEach(limit -> log.addOnce(TestLog.Kind.valueOf(limit.name()), key, ""));
    origin
        .prerequisites()
        .forEach(earlier -> log.addOnce(TestLog.Kind.PREREQUISITE, key, TestPlan.keyOf(earlier)));
    recordJvm(TestId.classOf(key));
  }

  private synchronized void recordJvm(String testClass) {
    if (isRecorded) {
      return;
    }
    isRecorded = true;
    try {
      // A JVM that a test has started belongs to that test, which is not repeated.
      if (options.launch() == null || TestJvmMark.leave(options.launch())) {
        RecordedJvm.capture(testClass, classPath, onFrameworkLoad(), started)
            .writeTo(options.deep(), log.jvm);
      }
    } catch (IOException e) {
      RunNotices.add(
          Notice.Kind.INCOMPLETE,
          "a test JVM could not be recorded for its repetition (" + e + ").");
    }
  }
}
