package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One end-to-end test per feature, on the archive. These are the only ones of a plain {@code mvn
 * verify}.
 */
@Tag("essential")
class EssentialsIT {
  private static final String LOST_UPDATE =
      Distribution.HOME.resolve("examples/LostUpdate.java").toString();

  private static Execution redflag(Path directory, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(Distribution.command()));
    command.addAll(List.of(arguments));
    return Execution.of(directory, Map.of(), command);
  }

  private static void compile(Path directory, String name, String source) throws IOException {
    Javac.compile(
        Jdk.running(),
        List.of(Files.writeString(directory.resolve(name), source)),
        directory,
        "-g");
  }

  @Test
  void theAgentFindsALostUpdate(@TempDir Path directory) throws IOException {
    Execution run = redflag(directory, "run", "--", Jdk.running().java().toString(), LOST_UPDATE);
    assertThat(run.endedWith(66)).startsWith("Redflag: 1 finding");
    assertThat(run.log()).contains("Variable: LostUpdate.visitors");
  }

  @Test
  void explorationFindsTheScheduleThatSellsASeatTwice(@TempDir Path directory) throws IOException {
    compile(
        directory,
        "Seats.java",
        """
        public class Seats {
          public static void main(String[] args) throws Exception {
            var seats = new java.util.concurrent.atomic.AtomicInteger(1);
            Runnable sell = () -> { if (seats.get() > 0) seats.decrementAndGet(); };
            Thread other = new Thread(sell);
            other.start();
            sell.run();
            other.join();
            if (seats.get() < 0) throw new AssertionError("sold twice");
          }
        }
        """);
    Execution run =
        redflag(
            directory,
            "explore",
            "--seed",
            "1",
            "--",
            Jdk.running().java().toString(),
            "-cp",
            ".",
            "Seats");
    run.endedWith(66);
    assertThat(run.log()).contains("WARNING: FAILED SCHEDULE", "sold twice");
  }

  @Test
  void theScanListsASharedFormat(@TempDir Path directory) throws IOException {
    compile(
        directory,
        "Prices.java",
        Files.readString(Path.of("src/samples/lockers/src/main/java/com/acme/Prices.java")));
    assertThat(redflag(directory, "scan", "--fail-on-candidates", ".").failed())
        .contains("com.acme.Prices.FORMAT");
  }

  @Test
  @Tag("oldest")
  void theMavenPluginFailsTheTestThatRaces() throws Exception {
    Sample sample = Maven.withPlugin("junit5");
    assertThat(Maven.run(sample, "verify").failed()).contains("Variable: com.acme.Counter.count");
    assertThat(sample.failedTests()).containsExactly("races");
  }

  @Test
  void rehearsalsAndTwinsFollowAnOrdinaryRun() throws Exception {
    Sample sample = Maven.withPlugin("lockers");
    assertThat(Maven.run(sample, "verify", "-Dredflag.rows", "-Dredflag.twins").failed())
        .contains(
            "Shared through: com.acme.Prices.FORMAT",
            "2 of 2 tests ran as twins",
            "Method: com.acme.Lockers.rent",
            "insert into rental values (7)",
            "rehearsed 1 writing method.");
    assertThat(sample.failedTests()).isEmpty();
  }
}
