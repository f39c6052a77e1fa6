package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Several steps in one JVM, in {@code redflag deep}. */
@Tag("full")
class SharedStartIT {
  private static final Path SOURCES = Path.of("src/test/resources/deep").toAbsolutePath();
  private static final Path COMMAND = Path.of("target/redflag-cli.jar").toAbsolutePath();

  /** Runs the tests, and then logs a start of half an hour, so that the test need not wait. */
  private static final String WITH_SLOW_START =
      "REDFLAG_ALLOWED_PATHS=calls.txt \"$@\" && sed -i -E '/^PASSED.*#starts/ s/[0-9]+$/1800000/' redflag-deep-*/deep-*.txt";

  private static final String COMMIT =
      "git init -q -b main && git add . && git -c user.name=a -c user.email=a@example.invalid -c commit.gpgSign=false commit -q -m first";

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "junit6, org.junit.jupiter.api, org.junit.platform.console.ConsoleLauncher execute -c %s -c %s -c %s",
    "junit4-old, org.junit, org.junit.runner.JUnitCore %s %s %s",
    "testng7, org.testng.annotations, 'org.testng.TestNG -testclass %s,%s,%s'"
  })
  void bothStepsFindTheirBugAfterOneStart(String framework, String annotations, String launcher)
      throws IOException {
    String classPath = classPathOf(framework);
    String tests = Files.readString(SOURCES.resolve("SharedStart.java"));
    compile(SOURCES.resolve("Shop.java"), "classes", classPath);
    compile(
        Files.writeString(
            directory.resolve("SharedStart.java"),
            tests.replace("org.junit.jupiter.api", annotations)),
        "test-classes",
        classPath);

    Object[] classes =
        Stream.of("ARents", "BStarts", "CShows").map("shop.SharedStart$"::concat).toArray();

    Outcome outcome = deep(classPath, launcher.formatted(classes));

    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(66);
    assertThat(outcome.stderr())
        .containsSubsequence(
            "Rehearsed 1 of 1 writing method.",
            "Twins finished 2 of 3 tests.",
            "used the JVM of the rehearsals to save time: SharedStart$CShows#shows.",
            "1. Harm shown: shop.Shop$Lockers.rent on the table rental",
            "Repeat: redflag run --rows --",
            "2. Proved race: shop.Shop.FORMAT",
            "Repeat: redflag run --twins --")
        .doesNotContain("left out", "  3. ");
    List<String> calls = Files.readAllLines(directory.resolve("calls.txt"));
    String second = calls.get(2).split(" ", 2)[0];
    assertThat(calls.stream().filter(line -> line.startsWith(second + ' ')))
        .containsExactly(second + " rents", second + " shows", second + " shows");
  }

  @ParameterizedTest
  @CsvSource({
    "junit6, org.junit.jupiter.api, org.junit.platform.console.ConsoleLauncher execute -c",
    "junit4-old, org.junit, org.junit.runner.JUnitCore",
    "testng7, org.testng.annotations, org.testng.TestNG -testclass"
  })
  void aChangeStartsItsApplicationOnceAndItsBaseOnce(
      String framework, String annotations, String launcher) throws Exception {
    String classPath = classPathOf(framework);
    String base = Files.readString(SOURCES.resolve("Guarded.java"));
    String tests = Files.readString(SOURCES.resolve("GuardedTest.java"));
    Path main = Files.writeString(directory.resolve("Guarded.java"), base);
    Path test =
        Files.writeString(
            directory.resolve("GuardedTest.java"),
            tests.replace("org.junit.jupiter.api", annotations));
    Process git = new ProcessBuilder("sh", "-c", COMMIT).directory(directory.toFile()).start();
    assertThat(git.waitFor()).isZero();
    String changed = base.replace("synchronized ", "").replace("rank = 1", "rank = 2");
    compile(Files.writeString(main, changed), "classes", classPath);
    compile(test, "test-classes", classPath);

    Outcome outcome = deep(classPath, launcher + " shop.GuardedTest", "--since", "main");

    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(66);
    assertThat(outcome.stderr())
        .contains(
            "Twins finished 3 of 3 tests.",
            "The change has 3 new entries.",
            "1. Harm shown: shop.Guarded$Lockers.rent on the table rental",
            "Proved race: shop.Guarded$Tickets.last",
            "Proved race: shop.Guarded$Meter.calls",
            "Fix: restore synchronized in Guarded$Meter.count.")
        .doesNotContain("left out", "could not run on the base", "Named.name");
    assertThat(Files.readAllLines(directory.resolve("calls.txt"))).hasSize(3);
  }

  private String classPathOf(String framework) throws IOException {
    return String.join(
        File.pathSeparator,
        directory.resolve("classes").toString(),
        directory.resolve("test-classes").toString(),
        FrameworkJars.of(framework, "h2"));
  }

  private Outcome deep(String classPath, String launcher, String... options) {
    List<String> words = new ArrayList<>(List.of("deep"));
    words.addAll(List.of(options));
    words.addAll(List.of("--", "sh", "-c", WITH_SLOW_START, "sh"));
    words.addAll(List.of(Jdk.running().java().toString(), "-XX:TieredStopAtLevel=1"));
    words.addAll(List.of("-cp", classPath));
    words.addAll(List.of(launcher.split(" ", -1)));
    return ForkedJvm.of(Jdk.running())
        .in(directory)
        .within(Duration.ofMinutes(6))
        .option("-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + directory, "-jar")
        .run(COMMAND.toString(), words.toArray(new String[0]));
  }

  private void compile(Path file, String output, String classPath) throws IOException {
    Path classes = Files.createDirectory(directory.resolve(output));
    Javac.compile(Jdk.running(), List.of(file), classes, "-g", "-proc:none", "-cp", classPath);
  }
}
