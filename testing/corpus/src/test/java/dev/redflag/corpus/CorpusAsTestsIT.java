package dev.redflag.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.CorpusProgram;
import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import dev.redflag.testkit.jvm.TestClassPath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each corpus program keeps its verdict as a test that follows a long test with one thread. */
@Tag("full")
class CorpusAsTestsIT {
  private static final Pattern UNSTARTED_THREADS =
      Pattern.compile("finalize\\(|Cleaner|addShutdownHook");

  @TempDir Path directory;

  /** Such programs run last, because no later test would skip anything. */
  private static boolean keepsTheProjectChecked(CorpusProgram program) {
    try {
      return UNSTARTED_THREADS.matcher(Files.readString(program.source())).find();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aLoneThreadChangesNoVerdict() throws IOException {
    Jdk jdk = Jdk.running();
    List<CorpusProgram> programs =
        Corpus.batchable(jdk).stream()
            .filter(program -> !Corpus.knownGaps().containsKey(program.toString()))
            .sorted(Comparator.comparing(CorpusAsTestsIT::keepsTheProjectChecked))
            .toList();
    Path list = directory.resolve("programs");
    Files.write(list, programs.stream().map(CorpusProgram::mainClass).toList());
    Path json = directory.resolve("found.json");

    Outcome outcome =
        ForkedJvm.of(jdk)
            .agent(ForkedJvm.agentJar(), "json=" + json)
            .classPath(TestClassPath.withJunit())
            .within(Duration.ofMinutes(10))
            .run("programs.CorpusAsTests", list.toString(), Corpus.CLASSES.toString());

    assertThat(outcome.stdout()).contains(2 * programs.size() + " passed");
    assertThat(outcome.stdout()).containsPattern("[1-9]\\d* began alone");
    List<Findings.Finding> found = Findings.read(json).findings();
    List<String> complaints = new ArrayList<>();
    for (CorpusProgram program : programs) {
      program
          .complaints(found.stream().filter(finding -> finding.isOf(program.mainClass())).toList())
          .forEach(complaint -> complaints.add(program + ": " + complaint));
    }
    assertThat(complaints).isEmpty();
  }
}
