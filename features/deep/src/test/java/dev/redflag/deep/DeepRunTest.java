package dev.redflag.deep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.analysis.run.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The plan of a deep run, with a suite that starts no JVM. */
class DeepRunTest {
  private static final Run NOTHING =
      new Run(new Tool("0", "", ""), List.of(), Coverage.NONE, List.of(), null, null, null);

  @TempDir Path directory;

  private final List<String> repetitions = new ArrayList<>();
  private final List<Long> shares = new ArrayList<>();

  private final class Suite implements TestSuite {
    @Override
    public Path directory() {
      return directory;
    }

    @Override
    public void repeat(Path session, long millis, Set<String> classes) {
      repetitions.add(String.join(" ", new TreeSet<>(classes)));
      shares.add(millis);
    }

    @Override
    public String commandFor(String test, Map<Option, String> options) {
      return "";
    }
  }

  private Run execute(Map<Option, String> given, String... log) throws Exception {
    DeepOptions options = DeepOptions.of(given);
    OptionReader.writeSession(options.ordinary(), directory);
    Files.write(
        directory.resolve("deep-1.txt"),
        List.of(log).stream().map(line -> line.replace(' ', '\t')).toList());
    DeepRun deep = new DeepRun(options, line -> {});
    deep.execute(
        List.of(new Suite()),
        code -> {
          throw new IOException("no classes");
        });
    return deep.addTo(NOTHING);
  }

  @Test
  void onlyConcurrentTestsAreExplored() throws Exception {
    execute(Map.of(), "PASSED A#a 1", "PASSED B#b 1", "CONCURRENT B#b ");

    assertThat(repetitions).containsExactly("A B", "B");
  }

  @Test
  void aStepLeavesTimeForTheLaterOnes() throws Exception {
    execute(Map.of(Option.TOTAL, "1h"), "PASSED A#a 1", "CONCURRENT A#a ");

    assertThat(shares.get(0)).isLessThanOrEqualTo(1_800_000);
  }

  @Test
  void anEffectOfASetUpKeepsItsClassAndItsNestedClassesFromRepetition() throws Exception {
    Run run =
        execute(
            Map.of(), "PASSED A#a 1", "PASSED A$In#b 1", "PASSED AB#c 1", "HOST A mail.example");

    assertThat(repetitions).containsExactly("AB");
    assertThat(run.notices())
        .extracting(Notice::text)
        .contains("not repeated, because they write to an address outside loopback: A#a, A$In#b.");
  }

  @Test
  void oneFailedVariantKeepsATestFromRepetition() throws Exception {
    Run run = execute(Map.of(), "PASSED A#a 1", "FAILED A#a 1");

    assertThat(repetitions).isEmpty();
    assertThat(run.notices()).noneMatch(notice -> notice.kind() == Notice.Kind.INCOMPLETE);
  }

  @Test
  void aStepThatIsOffIsNamed() throws Exception {
    Run run = execute(Map.of(Option.TWINS, "false"), "PASSED A#a 1");

    assertThat(repetitions).isEmpty();
    assertThat(run.notices())
        .extracting(Notice::text)
        .contains("no twins, because the option twins is off.");
  }

  @Test
  void aStepWhoseJvmDoesNotStartKeepsTheRunFromPassing() throws Exception {
    Run run = execute(Map.of(), "PASSED A#a 1");

    assertThat(run.notices())
        .extracting(Notice::text)
        .contains("the step twins broke: no test JVM started.");
    assertThat(Verdict.of(run, FailurePolicy.ALL)).isNotEqualTo(Verdict.CLEAN);
  }

  @Test
  void optionsThatSaveTimeAreIgnored() throws Exception {
    assertThat(DeepOptions.of(Map.of(Option.MODE, "fast", Option.ONLY_PROJECT, "true")).ordinary())
        .doesNotContainKeys(Option.MODE, Option.ONLY_PROJECT);
  }

  @Test
  void aReplayIsRefused() {
    assertThatThrownBy(() -> DeepOptions.of(Map.of(Option.REPLAY, "a.schedule")))
        .hasMessageContaining("needs an ordinary run");
  }
}
