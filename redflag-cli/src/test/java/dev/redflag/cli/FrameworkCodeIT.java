package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.report.json.JsonInput;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Classes that a framework defines from bytes, and members that it generates. */
class FrameworkCodeIT {
  private static final Path SOURCES = Path.of("src/test/resources/frameworks");
  private static final String[] GENERATED = {"$$", "_Subclass", "quarkusrestinvoker", "arc$"};

  @TempDir static Path built;
  @TempDir Path directory;

  private String console = "";

  @BeforeAll
  static void build() throws IOException {
    Path all = built.resolve("all");
    try (Stream<Path> files = Files.walk(SOURCES)) {
      Javac.compile(Jdk.running(), files.filter(Files::isRegularFile).toList(), all);
    }
    for (String name : List.of("ledger", "org")) {
      String jar = built.resolve(name + ".jar").toString();
      ToolProvider.findFirst("jar")
          .orElseThrow()
          .run(System.out, System.err, "cf", jar, "-C", all.toString(), name);
    }
    Files.move(all.resolve("shop"), Files.createDirectory(built.resolve("app")).resolve("shop"));
  }

  private List<Finding> run(String jar, String option, String main, String... arguments)
      throws IOException {
    Path json = directory.resolve("run.json");
    console =
        ForkedJvm.of(Jdk.running())
            .option("-XX:TieredStopAtLevel=1")
            .classPath(built.resolve("app"), built.resolve(jar))
            .agent(ForkedJvm.agentJar(), option, "json=" + json)
            .run(main, arguments)
            .stderr();
    assertThat(console).doesNotContain("Exception");
    return JsonInput.read(json).findings();
  }

  private List<Finding> runJobs(String scenario) throws IOException {
    return run("org.jar", "onlyProject=false", "shop.Jobs", scenario);
  }

  private void assertInLedger(List<Finding> findings) {
    assertThat(findings).as(console).hasSize(1);
    assertThat(findings.get(0).context().origin()).isEqualTo(Origin.DEPENDENCY);
    assertThat(findings.get(0).context().jar()).isEqualTo("ledger.jar");
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "project", "jrt:/memory"})
  void aLibrarysClassIsADependencyWhateverItsDomain(String domain) throws IOException {
    assertInLedger(run("ledger.jar", "onlyProject=false", "shop.Loading", "ledger.Ledger", domain));
  }

  @Test
  void aLibrarysJarNeedNotBeOnTheClassPath() throws IOException {
    String jar = built.resolve("ledger.jar").toString();
    assertInLedger(
        run("org.jar", "onlyProject=false", "shop.Loading", "ledger.Ledger", "none", jar));
  }

  @Test
  void onlyProjectSkipsALibrarysClassButNotTheProjects() throws IOException {
    assertThat(run("ledger.jar", "onlyProject", "shop.Loading", "ledger.Ledger", "none")).isEmpty();
    assertThat(run("ledger.jar", "onlyProject", "shop.Loading", "shop.Loading$Counter", "none"))
        .isNotEmpty()
        .allMatch(finding -> finding.context().origin() == Origin.PROJECT);
  }

  @Test
  void theRacesOnTheStateOfAnEntityAreOneFindingAtItsUser() throws IOException {
    List<Finding> findings = runJobs("properties");
    assertThat(findings).as(console).hasSize(1);
    Finding finding = findings.get(0);
    assertThat(finding.raceClass()).isEqualTo(RaceClass.SHARED_ENTITY);
    assertThat(finding.context().origin()).isEqualTo(Origin.PROJECT);
    assertThat(RaceGroup.subject(finding)).isEqualTo("shop.Job");
    assertThat(finding.location()).matches("shop\\.Jobs\\..*\\(Jobs\\.java:\\d+\\)");
    assertThat(console)
        .containsOnlyOnce("WARNING: DATA RACE")
        .contains("two threads use this entity", "Fix: hand over the key")
        .doesNotContain(GENERATED);
  }

  @Test
  void anEntityForEachThreadIsNoRace() throws IOException {
    assertThat(runJobs("keys")).isEmpty();
  }

  @Test
  @Tag("full")
  @Tag("gate")
  void aRaceOnAPropertyKeepsItsOwnFinding() throws IOException {
    assertThat(runJobs("property"))
        .extracting(Finding::variable)
        .containsExactlyInAnyOrder("shop.Job", "shop.Job.state");
    assertThat(console).doesNotContain(GENERATED);
  }

  @ParameterizedTest
  @Tag("full")
  @ValueSource(
      strings = {
        "Object shop.Job",
        "Field shop.Job.$$_hibernate_tracker\nMethod org.hibernate.bytecode.enhance.Tracker.*"
      })
  @Tag("gate")
  void theEntityOrItsGeneratedMembersCanBeSuppressed(String lines) throws IOException {
    Path file = Files.writeString(directory.resolve("accepted.txt"), lines + "\n");
    assertThat(run("org.jar", "suppressions=" + file, "shop.Jobs", "properties"))
        .isNotEmpty()
        .allMatch(Finding::suppressed);
  }

  @Test
  void framesAndLocksHaveTheNamesOfTheUsersClasses() throws IOException {
    assertThat(runJobs("invoker"))
        .extracting(Finding::variable)
        .containsExactly("shop.Jobs$Orders.placed");
    assertThat(console).contains("shop.Jobs$Orders@").doesNotContain(GENERATED);
  }

  @Test
  @Tag("full")
  @Tag("gate")
  void aFieldOfAGeneratedSubclassStandsForTheUsersObject() throws IOException {
    assertThat(runJobs("subclass"))
        .extracting(Finding::variable)
        .containsExactly("shop.Jobs$Orders");
    assertThat(console).doesNotContain(GENERATED);
  }

  @Test
  @Tag("full")
  @Tag("gate")
  void aClassThatOnlyLooksGeneratedKeepsItsName() throws IOException {
    assertThat(runJobs("own")).extracting(Finding::variable).containsOnly("shop.Own_Subclass.uses");
  }
}
