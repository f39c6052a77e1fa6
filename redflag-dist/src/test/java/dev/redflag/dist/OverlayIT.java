package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * That each command which repeats tests leaves the files of a plain build, as the kernel sees them.
 */
@Tag("full")
@EnabledOnOs(OS.LINUX)
class OverlayIT {
  /**
   * Its tests change files in each place that the guard knows, and one of them uses two threads.
   */
  private static final String FILES_TEST =
      """
      package com.acme;
      import static java.nio.file.StandardOpenOption.*;
      import java.io.*;
      import java.nio.file.*;
      import org.junit.jupiter.api.Test;
      class FilesTest {
        static void append(String file) throws IOException {
          Files.createDirectories(Path.of(file).toAbsolutePath().getParent());
          Files.writeString(Path.of(file), "line\\n", CREATE, APPEND);
        }
        @Test void ofTheBuild() throws Exception {
          Thread other = new Thread(() -> Prices.class.getName());
          other.start();
          append("OUTPUT/pacts/contract");
          append("results/result");
          File.createTempFile("litter", ".tmp");
          Files.delete(Files.createTempFile(Path.of("src"), "scratch", ".tmp"));
          var log = new java.util.logging.FileHandler("audit%g.log", 0, 2, false);
          log.close();
          other.join();
        }
        @Test void ofTheUser() throws Exception { append("ledger.csv"); }
        @Test void inAnOldTemporaryFile() throws Exception { append("OLD"); }
        @Test void throughAProcess() throws Exception { new ProcessBuilder("sh", "-c", "echo ran >> hooks").start().waitFor(); }
      }
      """;

  private static Sample withFiles(Sample sample, String output) throws IOException {
    Path old = Files.createTempFile(Distribution.SCRATCH.getParent(), "redflag-old", ".txt");
    old.toFile().deleteOnExit();
    sample.write(
        "src/test/java/com/acme/FilesTest.java",
        FILES_TEST.replace("OUTPUT", output).replace("OLD", old.toString()));
    for (String name : List.of("ledger.csv", "audit0.log", "audit1.log")) {
      sample.write(name, name);
    }
    return sample;
  }

  private static Overlay maven(Sample sample, String arguments) throws IOException {
    return Overlay.run(
        sample.directory(), Maven.ENVIRONMENT, Maven.command(arguments.split(" ", -1)));
  }

  private static String assertSame(Overlay plain, Overlay repeating) {
    assertThat(repeating.changes())
        .as(repeating.execution().log())
        .containsExactlyElementsOf(plain.changes());
    return repeating.execution().log();
  }

  @Test
  @Tag("gate")
  void withMaven() throws IOException {
    Sample sample = withFiles(Maven.withPlugin("lockers"), "target");
    // This downloads the plugins, which an overlay would forget.
    Maven.run(sample, "test-compile", "surefire:test", "-DskipTests", "-Dredflag.skip").passed();
    Overlay plain = maven(sample, "test -Dredflag.skip");
    assertThat(String.join("\n", plain.changes()))
        .as(plain.execution().passed())
        .contains("./ledger.csv", "./hooks", "./audit1.log", "./target/pacts/contract", "/litter");

    String deep = assertSame(plain, maven(sample, "redflag:deep"));
    assertThat(deep).contains("of which 3 may be repeated", "Twins finished", "Harm shown");
    String repeat = SmallProject.repeatsIn(deep).get(0).replaceFirst("^mvn ", "");
    assertThat(
            assertSame(
                plain,
                maven(
                    sample, "test redflag:baseline -Dredflag.stableRuns=1 -Dredflag.schedules=3")))
        .contains("exploration finished 1 of 6 tests", "reruns finished 3 of 6 tests");
    Overlay repeated = Overlay.run(sample.directory(), Maven.ENVIRONMENT, shell(repeat));
    assertThat(repeated.execution().failed()).contains("RACE ON ROWS");
    assertThat(repeated.changes()).isEmpty();
    assertThat(
            assertSame(
                plain,
                maven(
                    sample,
                    "test -Dredflag.rows -Dredflag.twins -Dredflag.explore -Dredflag.schedules=3")))
        .contains(
            "rehearsed 1 writing method",
            "3 tests ran as twins",
            "explored 1 of 6 tests",
            "BUILD FAILURE");
  }

  /** Returns the command that lets a shell split some arguments of Maven. */
  private static List<String> shell(String arguments) {
    List<String> words = new ArrayList<>(List.of("sh", "-c", "exec \"$0\" " + arguments));
    words.add(Maven.command().get(0));
    return words;
  }

  static List<String> gradles() {
    return GradlePluginIT.gradles();
  }

  @ParameterizedTest
  @MethodSource("gradles")
  void withGradle(String gradle) throws IOException {
    Sample sample = withFiles(GradlePluginIT.withPlugin("lockers"), "build");
    // A daemon would work outside the overlay.
    List<String> start = GradlePluginIT.commandOf(gradle, "--no-daemon");
    Execution.of(sample.directory(), GradlePluginIT.ENVIRONMENT, with(start, "testClasses"))
        .passed();
    List<Overlay> runs = new ArrayList<>();
    for (String arguments :
        List.of(
            "test -Predflag.skip",
            "redflagDeep",
            "redflagBaseline -Predflag.stableRuns=1",
            "test -Predflag.rows -Predflag.twins -Predflag.explore")) {
      runs.add(Overlay.run(sample.directory(), GradlePluginIT.ENVIRONMENT, with(start, arguments)));
    }

    assertThat(String.join("\n", runs.get(0).changes())).contains("./build/pacts/contract");
    assertThat(assertSame(runs.get(0), runs.get(1))).contains("Harm shown");
    assertThat(assertSame(runs.get(0), runs.get(2))).contains("reruns finished 3 of 6 tests");
    assertThat(assertSame(runs.get(0), runs.get(3)))
        .contains("3 tests ran as twins", "BUILD FAILED");
  }

  private static List<String> with(List<String> command, String arguments) {
    return Stream.concat(command.stream(), Stream.of(arguments.split(" ", -1))).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"junit4", "testng", "junit-suite"})
  void withOtherFrameworks(String name) throws IOException {
    Sample sample = Maven.withPlugin(name);
    Maven.run(sample, "test", "-Dredflag.skip").passed();
    Overlay plain = maven(sample, "test -Dredflag.skip");

    assertThat(assertSame(plain, maven(sample, "redflag:deep -Dredflag.for=1s")))
        .contains("Twins finished");
    assertThat(assertSame(plain, maven(sample, "test redflag:baseline -Dredflag.stableRuns=1")))
        .contains("reruns finished");
  }
}
