package dev.redflag.agent.mode.fast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.report.json.JsonInput;
import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Retirement and re-arming in a real JVM. */
@ParameterizedClass
@MethodSource("jdks")
class FastModeIT {
  private final Jdk jdk;
  @TempDir Path directory;

  FastModeIT(Jdk jdk) {
    this.jdk = jdk;
  }

  static List<Jdk> jdks() {
    return Jdk.all();
  }

  private Path json() {
    return directory.resolve("findings.json");
  }

  private Outcome run(String options, String main, String... arguments) {
    return ForkedJvm.of(jdk)
        .option("-XX:+UseSerialGC", "-Xmx256m")
        .agent(ForkedJvm.agentJar(), "mode=fast", "json=" + json(), options)
        .classPath(Path.of("target/test-classes"))
        .run("programs." + main, arguments);
  }

  /** The threads race until the first finding ends the JVM. */
  @ParameterizedTest
  @CsvSource({
    "fasttrack, field, new, programs.LateRaces.field",
    "fasttrack, element, waiting, int[]",
    "fasttrack, map, new, java.util.HashMap",
    "fasttrack, coldWrite, waiting, programs.LateRaces.field",
    "racetrack, field, new, programs.LateRaces",
  })
  void aRaceAtRetiredSitesIsFound(String detector, String kind, String thread, String variable)
      throws IOException {
    Outcome outcome =
        run("haltOnRace=true,budget=50%,detector=" + detector, "LateRaces", kind, thread);

    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(66);
    assertThat(outcome.stderr())
        .containsPattern("Redflag: \\d+ finding.*; fast mode, \\d+ sites? retired");
    assertThat(Findings.read(json()).findings().get(0).variable()).startsWith(variable);
    assertThat(JsonInput.read(json()).coverage().fast())
        .satisfies(fast -> assertThat(fast.retiredSites()).isPositive())
        .satisfies(fast -> assertThat(fast.rearmings()).isPositive());
  }

  @Test
  @Tag("full")
  @Tag("gate")
  void withoutABudgetRetirementIsPermanent() throws IOException {
    Outcome outcome = run("budget=0", "LateRaces", "field", "new", "1");

    assertThat(outcome.status()).isZero();
    assertThat(Findings.read(json()).findings()).isEmpty();
    assertThat(JsonInput.read(json()).coverage().fast().rearmings()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "library.jar, own, 1",
    "library.jar, foreign, 0",
    "library.jar, handle, 0",
    "library.jar, setUp, 0",
    "target/project.jar, own, 0"
  })
  void onlyADependencysThreadLocalSiteRetiresEarly(String name, String data, int retired)
      throws IOException {
    Path jar = directory.resolve(name);
    Files.createDirectories(jar.getParent());
    String entry = "programs/BrieflyUsedSites.class";
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry(entry));
      Files.copy(Path.of("target/test-classes", entry), out);
    }
    Outcome outcome =
        ForkedJvm.of(jdk)
            .agent(ForkedJvm.agentJar(), "mode=fast", "budget=0", "json=" + json())
            .classPath(jar)
            .run("programs.BrieflyUsedSites", data);

    assertThat(outcome.status()).as(outcome.stderr()).isZero();
    assertThat(JsonInput.read(json()).coverage().fast().retiredSites()).isEqualTo(retired);
  }

  @Test
  void aHotClassStillOrdersItsInitializerBeforeALateThread() {
    assertThat(run("budget=0", "HotInitializer").stdout().strip()).isEqualTo("3");
    assertThat(Findings.read(json()).findings())
        .extracting(Findings.Finding::variable)
        .containsExactly("programs.HotInitializer.racy");
  }

  @Test
  void anUncheckedObjectGrowsByOneReference() {
    // The header takes 12 bytes, the fields 32, and the reference 4.
    assertThat(run("budget=0", "FastFootprint").stdout().strip()).isEqualTo("48");
  }
}
