package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Status 0 means that the program was checked and is clean. */
class ExitStatusIT {
  @TempDir Path directory;

  private static Outcome run(List<String> options, String... program) {
    List<String> words = new ArrayList<>(List.of("target/redflag-cli.jar", "run"));
    words.addAll(options);
    words.addAll(List.of("--", Jdk.running().java().toString(), "-cp", "target/test-classes"));
    words.addAll(List.of(program));
    return ForkedJvm.of(Jdk.running()).run("-jar", words.toArray(new String[0]));
  }

  @Test
  void aRunThatCheckedNoClassEndsWith69UnlessThatWasRequested() {
    Outcome nothing = run(List.of("--includes", "org.absent.*"), "programs.Racy");
    assertThat(nothing.status()).isEqualTo(69);
    assertThat(nothing.stderr())
        .contains("no class was checked")
        .endsWith("exit status 69 because nothing was checked\n");
    assertThat(run(List.of("--includes", "none"), "programs.Racy").status()).isZero();
  }

  @Test
  void anInternalErrorEndsWith70AlsoInALaterReport() {
    String session = directory.resolve("run.session").toString();
    Outcome outcome = run(List.of("--session", session), "programs.Odd", "fault");
    assertThat(outcome.status()).isEqualTo(70);
    assertThat(outcome.stderr())
        .contains("simulated")
        .endsWith("exit status 70 because a finding may have been lost\n");
    assertThat(
            ForkedJvm.of(Jdk.running())
                .run("-jar", "target/redflag-cli.jar", "report", "--exit-code", "66", session)
                .status())
        .isEqualTo(70);
  }

  @Test
  void aJvmWhoseAgentCannotStartStillRunsAndEndsWith70() {
    Outcome outcome = run(List.of(), "-Dredflag.history=0", "programs.Racy");
    assertThat(outcome.stdout()).isEqualTo("ran\n");
    assertThat(outcome.stderr()).contains("the agent could not start in a JVM: option 'history'");
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(70);
  }

  @Test
  void aJvmThatCannotReadItsOptionsIsNoticedBesideACheckedOne() {
    assertNoticed(ForkedJvm.agentJar(), "-Dredflag.config=absent.properties", "absent.properties");
  }

  @Test
  @Tag("full")
  @Tag("gate")
  void aJvmWithADamagedAgentIsNoticedBesideACheckedOne() throws IOException {
    Path agent = Files.copy(ForkedJvm.agentJar(), directory.resolve("redflag.jar"));
    try (FileSystem jar = FileSystems.newFileSystem(agent)) {
      Files.writeString(jar.getPath("redflag-agent/dev/redflag/agent/Agent.classdata"), "damaged");
    }
    assertNoticed(agent, "-ea", "ClassFormatError");
  }

  private static void assertNoticed(Path agent, String flag, String reason) {
    Outcome outcome = run(List.of(), "programs.Forking", agent.toString(), flag);
    assertThat(outcome.stdout()).isEqualTo("ran\n");
    assertThat(outcome.stderr()).containsPattern("the agent could not start in a JVM: .*" + reason);
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(70);
  }

  @Test
  void aJvmThatCannotWriteItsFindingsEndsWith70() {
    Outcome outcome = run(List.of(), "programs.Odd", "blocked");
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(70);
    assertThat(outcome.stderr()).contains("1 JVM failed to write the findings");
  }

  @Test
  void emojiInThreadNamesLoseNoFinding() {
    Outcome outcome =
        run(
            List.of(
                "--report", directory.toString(), "--session", directory.resolve("s").toString()),
            "programs.Odd",
            "names");
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(66);
    for (String file :
        List.of("index.html", "redflag.json", "redflag.sarif", "redflag-junit.xml")) {
      assertThat(directory.resolve(file))
          .content(StandardCharsets.UTF_8)
          .contains("cut \ufffd", "\ud83d\ude00".repeat(8));
    }
  }
}
