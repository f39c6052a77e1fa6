package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The option deadlocks reports virtual threads that have really run out of carriers. */
@Tag("full")
@Tag("gate")
class CarriersIT {
  @TempDir Path classes;

  static List<Jdk> jdks() {
    return Jdk.all();
  }

  private String reportOf(Jdk jdk, String variant) {
    Outcome outcome =
        ForkedJvm.of(jdk)
            .option("-XX:TieredStopAtLevel=1", "-Djdk.virtualThreadScheduler.parallelism=2")
            .agent(ForkedJvm.agentJar(), "deadlocks,halt-on-race")
            .classPath(classes)
            .run("Starved", variant);
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(66);
    assertThat(outcome.stderr()).contains("carrier-starvation", "\"starved\" wants a free carrier");
    return outcome.stderr();
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void eachPinnedThreadIsNamedWithItsReason(Jdk jdk) {
    assumeTrue(jdk.feature() >= 21 && jdk.feature() <= 25);
    Javac.compile(
        jdk,
        List.of(Path.of("src/test/resources/carriers/Starved.java").toAbsolutePath()),
        classes);
    String first = "\"first\" holds a carrier, and is pinned because it ";
    String second = first.replace("first", "second");
    assertThat(reportOf(jdk, "owner"))
        .contains(
            "The deadlock occurred",
            first + "runs a class initializer",
            second + "waits for a class initializer");
    assertThat(reportOf(jdk, "queue"))
        .contains("The deadlock occurred", "first place in the queue");
    assertThat(reportOf(jdk, "future"))
        .contains("POSSIBLE DEADLOCK", "a signal from java.util.concurrent.CompletableFuture");
    if (jdk.feature() < 24) {
      assertThat(reportOf(jdk, "monitor"))
          .contains(
              "The deadlock occurred", first + "holds a monitor", second + "waits for a monitor");
    }
  }
}
