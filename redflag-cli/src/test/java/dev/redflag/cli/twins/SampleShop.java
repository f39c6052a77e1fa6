package dev.redflag.cli.twins;

import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Twinning;
import dev.redflag.cli.FrameworkJars;
import dev.redflag.report.json.JsonInput;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs the tests of the sample project in the test resources, as a user would. */
record SampleShop(Path directory) {
  private static final Path SOURCES = Path.of("src/test/resources/twins").toAbsolutePath();
  private static final Path TARGET = Path.of("target").toAbsolutePath();
  private static final String ANNOTATIONS =
      TARGET.resolve("../../redflag-junit/target/classes").normalize().toString();
  private static final Path CLASSES = compile();

  /** The output and the report of one run. */
  record Result(int status, String stdout, String stderr, Run run) {
    /**
     * Returns the shared field of each problem, or its variable if the race is not between twins.
     */
    List<String> problems() {
      return RaceGroup.of(run.findings().stream().filter(f -> !f.suppressed()).toList()).stream()
          .map(group -> RaceGroup.subject(group.lead()))
          .toList();
    }

    /** Returns the problems that are, or are not, only suspected. */
    List<String> problems(boolean suspected) {
      return RaceGroup.of(run.findings()).stream()
          .map(RaceGroup::lead)
          .filter(lead -> !lead.suppressed() && (lead.context().doubt() != null) == suspected)
          .map(RaceGroup::subject)
          .toList();
    }

    Twinning twins() {
      return run.coverage().sharing().twins();
    }
  }

  private static Path compile() {
    try (Stream<Path> files = Files.list(SOURCES)) {
      Path classes = Files.createTempDirectory(TARGET, "shop");
      Javac.compile(
          Jdk.running(),
          files.toList(),
          classes,
          "-g",
          "-nowarn",
          "-proc:none",
          "-cp",
          jarsOf("junit6 testng6 mockito guice"));
      return classes;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String jarsOf(String frameworks) throws IOException {
    List<String> jars = new ArrayList<>(List.of(ANNOTATIONS));
    for (String framework : wordsOf(frameworks)) {
      jars.add(FrameworkJars.of(framework));
    }
    return String.join(File.pathSeparator, jars);
  }

  /** Runs classes on JUnit 6. Both texts are lists of words, separated by spaces. */
  Result jupiter(String options, String classes) throws IOException {
    return run(
        options,
        "junit6 mockito guice",
        "org.junit.platform.console.ConsoleLauncher execute --disable-ansi-colors --details-theme=ascii -c "
            + classes.replace(" ", " -c "));
  }

  /** Runs a main class with its arguments, and with the jars of some frameworks. */
  Result run(String options, String frameworks, String command) throws IOException {
    List<String> words = new ArrayList<>(wordsOf("run --json run.json " + options));
    words.addAll(
        List.of(
            "--",
            Jdk.running().java().toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Dredflag.failTests=false",
            "-cp",
            CLASSES + File.pathSeparator + jarsOf(frameworks)));
    words.addAll(wordsOf(command));
    Outcome outcome = redflag(words.toArray(new String[0]));
    return new Result(
        outcome.status(),
        outcome.stdout(),
        outcome.stderr(),
        JsonInput.read(directory.resolve("run.json")));
  }

  Outcome redflag(String... arguments) {
    return ForkedJvm.of(Jdk.running())
        .in(directory)
        .option("-XX:TieredStopAtLevel=1", "-jar")
        .run(TARGET.resolve("redflag-cli.jar").toString(), arguments);
  }

  private static List<String> wordsOf(String text) {
    return Stream.of(text.split(" ", -1)).filter(word -> !word.isEmpty()).toList();
  }
}
