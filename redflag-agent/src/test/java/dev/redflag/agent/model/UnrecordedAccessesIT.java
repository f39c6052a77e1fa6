package dev.redflag.agent.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What is skipped for a single thread, and that the switches of removed shortcuts lose no race. */
@ParameterizedClass
@MethodSource("jdks")
class UnrecordedAccessesIT {
  private final Jdk jdk;
  @TempDir Path directory;

  UnrecordedAccessesIT(Jdk jdk) {
    this.jdk = jdk;
  }

  static List<Jdk> jdks() {
    return Jdk.all();
  }

  private Outcome run(String options, String main, String... arguments) {
    return ForkedJvm.of(jdk)
        .option("-XX:+UseSerialGC", "-Xmx256m")
        .agent(ForkedJvm.agentJar(), "json=" + directory.resolve("found.json"), options)
        .classPath(Path.of("target/test-classes"))
        .run("programs." + main, arguments);
  }

  @ParameterizedTest
  @CsvSource({
    "Plain, before, prune=no-single-thread, Plain.value Object[] int[] ArrayList",
    "Plain, before, prune=on, Plain.value Object[] int[] ArrayList",
    "Plain, before, 'prune=on,excludes=*$Plain', Object[] int[] ArrayList",
    "Opaque, before, prune=on, Object[] int[] ArrayList",
    "Volatile, after, prune=on, int[] ArrayList",
  })
  void aRaceIsNeverTheOnlyOneThatIsLost(
      String channel, String filled, String options, String expected) {
    Outcome outcome = run(options, "YoungPublication", channel, filled);

    assertThat(outcome.stdout()).as(outcome.stderr()).isEqualToIgnoringNewLines("2");
    assertThat(Findings.read(directory.resolve("found.json")).findings())
        .extracting(finding -> finding.variable().replaceAll("@.*|.*\\$|java\\.\\w+\\.", ""))
        .containsExactlyInAnyOrder(expected.split(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "thread, ignores, prune=on, 1",
    "thread, uses, prune=on, 0",
    "finalizer, uses, prune=on, 0",
    "finalizer, ignores, prune=no-hot-sites, 1",
    "finalizer, ignores, prune=on, 1",
  })
  @Tag("full")
  void onlyAUseOfAHotClassAcquiresItsInitializer(
      String reader, String use, String options, int findings) {
    Outcome outcome = run(options, "HotClassUse", reader, use);
    assertThat(outcome.stdout()).as(outcome.stderr()).isEqualToIgnoringNewLines("2");
    assertThat(Findings.read(directory.resolve("found.json")).findings()).hasSize(findings);
  }

  @ParameterizedTest
  @CsvSource({
    "threads, prune=on, 25",
    "threads, prune=no-hot-sites, 100",
    "alone, prune=no-single-thread, 25",
    "alone, prune=no-single-thread:no-hot-sites, 100",
  })
  @Tag("full")
  @Tag("gate")
  void unrecordedArraysHaveNoShadows(String threads, String options, int leastBytesOfShadow) {
    int unrecorded = bytesPerArray("alone", "prune=on");
    assertThat(unrecorded).isLessThan(45);
    assertThat(bytesPerArray(threads, options) - unrecorded).isGreaterThan(leastBytesOfShadow);
  }

  private int bytesPerArray(String threads, String options) {
    Outcome outcome = run(options, "ShadowFree", threads);
    return Integer.parseInt(outcome.stdout().lines().findFirst().orElseThrow());
  }
}
