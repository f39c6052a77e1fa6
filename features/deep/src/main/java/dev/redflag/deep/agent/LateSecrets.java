package dev.redflag.deep.agent;

import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.tests.TestExtension;
import dev.redflag.agent.tests.TestObserver;
import dev.redflag.analysis.run.Notice;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.text.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Gives the launcher the secrets among the system properties that tests set, so that it can hide
 * them in the output of a repetition.
 *
 * @param directory the repetition's private directory
 */
record LateSecrets(Path directory) implements TestObserver {
  @Override
  public void onStart(TestCase test) {
    share();
  }

  @Override
  public void onFinish(TestCase test, boolean isTest, TestExtension.@Nullable Result result) {
    share();
  }

  private void share() {
    try {
      Secrets.ofThisJvm().shareIn(directory);
    } catch (IOException e) {
      RunNotices.add(
          Notice.Kind.INCOMPLETE, "the secrets of a repetition may not be hidden (" + e + ").");
    }
  }
}
