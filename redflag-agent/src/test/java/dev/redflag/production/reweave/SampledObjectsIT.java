package dev.redflag.production.reweave;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The sampling detectors on JDK collections, on several pairs, and in loops that never return. */
class SampledObjectsIT {
  private static final String GET = "programs.ChasedObjects.get(ChasedObjects.java)@4";
  private static final String PUT = "programs.ChasedObjects.put(ChasedObjects.java)@5";
  private static final String READ = "programs.ChasedObjects.read(ChasedObjects.java)@0";
  private static final String WRITE = "programs.ChasedObjects.write(ChasedObjects.java)@1";

  private static Outcome run(String options, String program, String... arguments) {
    return ForkedJvm.of(Jdk.running())
        .classPath(Path.of("target/test-classes"))
        .agent(ForkedJvm.agentJar(), options, "budget=100%", "seed=1")
        .run(program, arguments);
  }

  @Test
  void raceChaserProvesARaceOnAMapAndAnotherPairInOneRun() {
    Outcome outcome =
        run(
            "detector=racechaser,delay=1000,pair=" + GET + "," + PUT + ";" + READ + "," + WRITE,
            "programs.ChasedObjects",
            "growing");
    assertThat(outcome.stderr())
        .contains(
            "Variable: java.util.HashMap",
            "at programs.ChasedObjects.put(",
            "Variable: programs.ChasedObjects.count",
            "Redflag: 2 findings");
  }

  @ParameterizedTest
  @ValueSource(strings = {"replacing", "concurrent"})
  void callsThatChangeNoUnsafeStructureAreNotProved(String how) {
    Outcome outcome =
        run("detector=racechaser,delay=50,pair=" + GET + "," + PUT, "programs.ChasedObjects", how);
    assertThat(outcome.status()).isZero();
    assertThat(outcome.stderr()).doesNotContain("WARNING", "internal error", "cannot be checked");
  }

  @Test
  void dataColliderProvesARaceOnAMap() {
    Outcome outcome =
        run("detector=datacollider,delay=1000,sites=" + GET, "programs.ChasedObjects", "growing");
    assertThat(outcome.stderr())
        .contains("Variable: java.util.HashMap", "Both threads were caught");
  }

  @ParameterizedTest
  @CsvSource({
    "ordered, once, 2, true",
    "unordered, once, 2, false",
    "locked, once, 2, false",
    "locked, fromOutside, 5, false"
  })
  void readsOfASubclassRaceOnlyIfTheyReorderItWithoutALock(
      String kind, String method, int index, boolean races) {
    String site = "programs.SampledCache." + method + "(SampledCache.java)@" + index;
    Outcome outcome =
        run(
            "detector=datacollider,delay=" + (races ? 1000 : 50) + ",sites=" + site,
            "programs.SampledCache",
            kind);
    assertThat(outcome.status()).isZero();
    assertThat(outcome.stderr()).doesNotContain("internal error");
    assertThat(outcome.stderr().contains("Variable: java.util.LinkedHashMap"))
        .as(outcome.stderr())
        .isEqualTo(races);
  }

  @Tag("full")
  @Test
  @Tag("gate")
  void dataColliderSamplesALoopThatNeverReturns() {
    assertThat(run("detector=datacollider,halt-on-race", "programs.Endless").stderr())
        .contains("Variable: programs.Endless.count");
  }
}
