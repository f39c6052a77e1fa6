package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The story of a failure explains it. */
@Tag("full")
class StoriesIT {
  @TempDir static Path classes;
  @TempDir Path directory;

  @BeforeAll
  static void compile() throws IOException {
    Exploring.compile(Jdk.running(), "stories", classes, classes.toString());
  }

  private String story(String options, String scenario) {
    Outcome outcome =
        new Exploring(Jdk.running(), directory, classes)
            .explore("--seed 1" + options, "Stories " + scenario);
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(66);
    return outcome.stderr();
  }

  @Test
  void stepsShowTheirValuesUnlessTheUserForbidsIt() {
    assertThat(story("", "values"))
        .contains(
            "reads Stories.state -> OPEN",
            "calls ConcurrentMap.containsKey -> false",
            "reads Stories.total -> 0",
            "calls ConcurrentMap.get -> \"Ada\"");
    assertThat(story(" --no-values", "values")).doesNotContain(" -> ");
  }

  @Test
  void aDeadlockShowsTheFramesAndWhereEachLockWasTaken() {
    assertThat(story("", "deadlock"))
        .containsSubsequence(
            "at Stories.lockLedger(",
            "at Stories.book(",
            "at Stories.deadlock(",
            "holds the monitor of the class Stories, taken at Stories.book(",
            "at Stories.audit(",
            "holds a ReentrantLock in Stories.LEDGER, taken at Stories.audit(");
  }

  @Test
  void aThreadThatOnlyPreparesTheFailureIsShownAndTheRestCanBeExpanded() {
    assertThat(story(" --report out", "bystander"))
        .contains("Thread \"cleaner\"", "calls File.delete -> true")
        .doesNotContain("incrementAndGet -> 10");
    assertThat(directory.resolve("out/index.html"))
        .content()
        .contains("<details><summary>... ", "incrementAndGet -&gt; 10");
  }

  @Test
  void aTimeoutShowsTheThreadsThatWereBlockedIfTheFailureFollowsIt() {
    assertThat(story("", "timeout"))
        .containsSubsequence(
            "throws java.util.concurrent.TimeoutException",
            "no other thread could continue",
            "thread \"pricing\" waits for a CompletableFuture",
            "at Stories.lambda$timeout",
            "thread \"taxing\" waits for a CompletableFuture");
    assertThat(story("", "probe")).contains("unrelated").doesNotContain("could continue", "Fix:");
  }

  @Test
  void theEndOfAScheduleDoesNotAppearAsAnErrorOfTheProgram() {
    assertThat(story("", "logged"))
        .contains("dispatching", "no thread can continue")
        .doesNotContain("ScheduleAborted");
  }

  @Test
  void oneOfManySwitchesIsMarked() {
    assertThat(story(" --schedules 1000", "lockstep"))
        .containsOnlyOnce("<-- the failure depends on this switch");
  }
}
