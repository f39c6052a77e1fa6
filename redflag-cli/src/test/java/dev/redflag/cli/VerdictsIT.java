package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.json.JsonInput;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A finding blames the code that has shared the object, and names the field that holds it. */
class VerdictsIT {
  private static final Path SOURCES = Path.of("src/test/resources/verdicts").toAbsolutePath();
  private static final String COMMAND =
      Path.of("target/redflag-cli.jar").toAbsolutePath().toString();

  @TempDir static Path built;
  @TempDir Path directory;

  private static String classPath;

  @BeforeAll
  static void compile() {
    Path library = built.resolve("library");
    String jar = built.resolve("mailer.jar").toString();
    Javac.compile(
        Jdk.running(),
        List.of(SOURCES.resolve("mailer/Mail.java"), SOURCES.resolve("helpers/Helpers.java")),
        library);
    ToolProvider.findFirst("jar")
        .orElseThrow()
        .run(System.out, System.err, "cf", jar, "-C", library.toString(), ".");
    Path classes = built.resolve("classes");
    Javac.compile(
        Jdk.running(),
        List.of(SOURCES.resolve("Post.java"), SOURCES.resolve("Sharer.java")),
        classes,
        "-cp",
        jar);
    classPath = classes + File.pathSeparator + jar;
  }

  private ForkedJvm jvm() {
    return ForkedJvm.of(Jdk.running()).in(directory).option("-XX:TieredStopAtLevel=1");
  }

  private static Outcome run(ForkedJvm jvm, String failOn, String path, String main) {
    String java = Jdk.running().java().toString();
    return jvm.option("-jar")
        .run(
            COMMAND,
            "run",
            "--json",
            "run.json",
            "--fail-on",
            failOn,
            "--",
            java,
            "-XX:TieredStopAtLevel=1",
            "-cp",
            path,
            main);
  }

  private Run report() throws IOException {
    return JsonInput.read(directory.resolve("run.json"));
  }

  private static String subject(Finding finding) {
    String holder = finding.context().holder();
    return holder == null ? finding.variable() : holder;
  }

  @Test
  void aRaceInTheSingletonOfALibraryIsNotTheProjects() throws IOException {
    Outcome outcome = run(jvm(), "project", classPath, "Post$OfLibrary");
    assertThat(report().findings())
        .as(outcome.stderr())
        .allMatch(finding -> finding.context().origin() == Origin.DEPENDENCY)
        .extracting(VerdictsIT::subject)
        .containsOnly(
            "mailer.Mail$Templates.loaded",
            "mailer.Mail$Fonts.used",
            "mailer.Mail$Postage.stamps",
            "mailer.Mail$Routes.known");
    assertThat(outcome.status()).isZero();
  }

  @Test
  void aFindingNamesTheFieldBehindAGetterARecordOrALibrarysObject() throws IOException {
    Outcome outcome = run(jvm(), "project", classPath, "Post");
    assertThat(report().findings())
        .as(outcome.stderr())
        .allMatch(finding -> finding.context().origin() == Origin.PROJECT)
        .extracting(VerdictsIT::subject)
        .containsOnly(
            "Post.notes",
            "Post.names",
            "Post.prices",
            "Post$Desk.queue",
            "mailer.Mail$Headers.values",
            "Post$Desk.outbox",
            "Post.night",
            "Post.litres");
    assertThat(outcome.stderr())
        .contains("Held in: Post.notes", "lock that other instance")
        .doesNotContain("torn-value");
    assertThat(outcome.status()).isEqualTo(66);
  }

  @Tag("full")
  @Test
  void anObjectThatTheProjectPassesToALibraryStaysTheProjects() throws IOException {
    Outcome outcome = run(jvm(), "project", classPath, "Sharer");
    assertThat(report().findings())
        .as(outcome.stderr())
        .allMatch(finding -> finding.context().origin() == Origin.PROJECT)
        .extracting(VerdictsIT::subject)
        .containsOnly(
            "Sharer.NAMES",
            "Sharer.SIGNS",
            "Sharer.PAGE",
            "Sharer.ORDER",
            "Sharer.RESET",
            "Sharer.CODES",
            "Sharer.TAGS",
            "Sharer.LINE",
            "Sharer.SUMS",
            "Sharer.BYTES");
    assertThat(outcome.stderr().lines().filter(line -> line.startsWith("Shared object:")))
        .containsExactly("Shared object: helpers.Helpers$Meter from mailer.jar");
    assertThat(outcome.status()).isEqualTo(66);
  }

  @Tag("full")
  @Test
  void aLibrarysMethodThatTheProjectRunsAsATaskCountsAsItsCall() throws IOException {
    Outcome outcome = run(jvm(), "project", classPath, "Sharer$Tasks");
    assertThat(outcome.stderr()).contains("Shared object: helpers.Helpers$Meter from mailer.jar");
    assertThat(outcome.status()).isEqualTo(66);
  }

  @Tag("full")
  @Test
  void aRaceBehindAThreadSafeObjectOfALibraryIsNotTheProjects() throws IOException {
    Outcome outcome = run(jvm(), "project", classPath, "Sharer$OfLibrary");
    assertThat(report().findings())
        .as(outcome.stderr())
        .allMatch(finding -> finding.context().origin() == Origin.DEPENDENCY)
        .extracting(Finding::variable)
        .containsOnly("helpers.Helpers$Meter.sum", "java.util.ArrayList");
    assertThat(outcome.status()).isZero();
  }

  @Tag("full")
  @Test
  void aThreadSafeObjectPromisesNothingAboutAValueOfUnknownType() throws IOException {
    Outcome outcome = run(jvm(), "project", classPath, "Sharer$Wrapped");
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(66);
  }

  @Tag("full")
  @Test
  void aLazyGetterOfALibraryIsItsOwnRaceWhateverMarksItAsEmpty() throws IOException {
    Outcome outcome = run(jvm(), "project", classPath, "Sharer$Cached");
    assertThat(report().findings())
        .as(outcome.stderr())
        .isNotEmpty()
        .allMatch(Finding::isInDependency);
  }

  @Tag("full")
  @Test
  void theStackTraceOfAnotherObjectsAccessIsMarkedAndDecidesNothing() throws IOException {
    Outcome outcome = run(jvm(), "project", classPath, "Sharer$Busy");
    assertThat(report().findings())
        .as(outcome.stderr())
        .allMatch(finding -> finding.context().origin() == Origin.PROJECT)
        .noneMatch(finding -> finding.earlier().wholeStack())
        .extracting(VerdictsIT::subject)
        .containsOnly("Sharer$Busy.SHARED", "Sharer$Busy.LAST");
    assertThat(outcome.status()).isEqualTo(66);
  }

  @Test
  void anotherArrayOnTheLineDoesNotHideThatAFinalFieldFreezesAnArray() throws IOException {
    run(jvm(), "all", classPath, "Post$Frozen");
    assertThat(report().findings())
        .extracting(finding -> finding.variable() + " " + finding.confidence())
        .containsOnly(
            "Post$Frozen$Entry[] PROVED",
            "java.lang.Integer[] PROVED",
            "java.lang.String[] SUSPECTED");
  }

  @Tag("full")
  @Test
  @EnabledOnOs(OS.LINUX)
  @Tag("gate")
  void theCachesOfClojureAreNeitherFindingsNorCandidates() throws IOException {
    String path = String.join(File.pathSeparator, FrameworkJars.of("clojure"), ".", "" + SOURCES);
    Outcome compiled =
        jvm()
            .isolated()
            .option("-Dclojure.compile.path=.", "-cp", path)
            .run("clojure.lang.Compile", "prices");
    assertThat(compiled.status()).as(compiled.stderr()).isZero();

    Outcome outcome = run(jvm().isolated(), "all", path, "prices");
    assertThat(outcome.stdout()).isEqualTo("[20 20 20]\n");
    assertThat(report().findings()).as(outcome.stderr()).isEmpty();
    Outcome scan = jvm().option("-jar").run(COMMAND, "scan", "--fail-on-candidates", ".");
    assertThat(scan.status()).as(scan.stdout()).isZero();
  }
}
