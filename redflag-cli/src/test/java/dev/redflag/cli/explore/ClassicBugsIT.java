package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Failure;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every classic bug is found and replayed, and its repaired twin passes. The system properties
 * {@code redflag.explore.seeds} and {@code redflag.explore.replays} ask for more than one of each.
 */
@Tag("full")
class ClassicBugsIT {
  @TempDir static Path classes;
  @TempDir Path directory;

  @BeforeAll
  static void compile() {
    Exploring.compile(classes);
  }

  static List<String> bugs() throws IOException {
    String source = Files.readString(Exploring.SOURCES.resolve("Bugs.java"));
    List<String> names =
        Pattern.compile("static void (\\w+)\\(\\)")
            .matcher(source)
            .results()
            .map(m -> m.group(1))
            .toList();
    assertThat(names).hasSizeGreaterThanOrEqualTo(25);
    return names;
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void theBugFailsAndItsTwinPasses(String name) throws IOException {
    Exploring user = new Exploring(Jdk.running(), directory, classes);
    for (int seed = 1; seed <= Integer.getInteger("redflag.explore.seeds", 1); seed++) {
      Outcome found = user.explore("--seed " + seed, "Bugs " + name);
      assertThat(user.run().failures()).as(found.stderr()).hasSize(1);
    }
    Failure failure = user.run().failures().get(0);
    for (int left = Integer.getInteger("redflag.explore.replays", 1); left > 0; left--) {
      Outcome replayed = user.explore("--replay=" + failure.schedule(), "Bugs " + name);
      assertThat(user.run().failures())
          .as(replayed.stderr())
          .singleElement()
          .matches(again -> again.replayable() && again.id().equals(failure.id()));
    }
    Outcome twin = user.explore("--seed 1 --schedules 200", "Bugs " + name + " fixed");
    assertThat(twin.status()).as(twin.stderr()).isZero();
    assertThat(user.run().exploration().schedules()).isEqualTo(200);
  }
}
