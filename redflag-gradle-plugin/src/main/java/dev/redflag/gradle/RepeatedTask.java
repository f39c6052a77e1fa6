package dev.redflag.gradle;

import dev.redflag.agent.options.Option;
import dev.redflag.build.CommandProperties;
import dev.redflag.build.TestRun;
import dev.redflag.deep.TestSuite;
import dev.redflag.text.ShellWords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.gradle.api.tasks.testing.Test;
import org.jspecify.annotations.Nullable;

/**
 * A test task that a deep search runs again after all projects.
 *
 * @param setFlag replaces the agent's flag of the task
 */
record RepeatedTask(Test task, Path directory, Consumer<String> setFlag) implements TestSuite {
  /** Prepares a task, before it runs. */
  static void allowRepetition(Test task) {
    task.doNotTrackState("A deep search must see the tests run");
    task.setIgnoreFailures(true); // The answer names the tests that have failed.
    // The last repetition would replace these reports, with most of its tests skipped.
    task.getReports().getHtml().getRequired().set(false);
    task.getReports().getJunitXml().getRequired().set(false);
  }

  @Override
  public void repeat(Path session, long millis, Set<String> classes)
      throws IOException, InterruptedException {
    setFlag.accept(TestRun.flagFor(session, task.getTemporaryDir().toPath()));
    try {
      task.executeTests();
    } catch (RuntimeException e) {
      // A JVM was stopped or has crashed, which its directory shows, or the build was cancelled.
      task.getLogger().info("The repetition of {} failed.", task.getPath(), e);
    }
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }

  @Override
  public String commandFor(@Nullable String test, Map<Option, String> options) {
    List<String> words = new ArrayList<>(List.of("gradle", task.getPath()));
    if (test != null) {
      words.addAll(List.of("--tests", test.replace('#', '.')));
    }
    Map<String, String> properties = new HashMap<>();
    options.forEach((option, value) -> properties.put(option.property(), value));
    words.addAll(CommandProperties.of("-P", properties));
    return ShellWords.join(words);
  }
}
