package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.redflag.cli.explore.Exploring;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scoped values, structured concurrency, stable values and gatherers work in every mode. */
class NewestApisIT {
  @TempDir static Path classes;
  @TempDir Path directory;

  private static Jdk jdk;

  @BeforeAll
  static void compile() {
    Optional<Jdk> found = Jdk.all().stream().filter(one -> one.feature() == 25).findFirst();
    assumeTrue(found.isPresent(), "the program uses the previews of JDK 25");
    jdk = found.orElseThrow();
    Path source = Path.of("src/test/resources/newest/NewestApis.java");
    Javac.compile(jdk, List.of(source), classes, "--enable-preview", "--release", "25");
  }

  @ParameterizedTest
  @ValueSource(strings = {"run", "run --mode fast", "explore --schedules 10"})
  void aCorrectProgramPasses(String mode) throws IOException {
    List<String> words = new ArrayList<>(List.of(mode.split(" ", -1)));
    words.addAll(List.of("--", jdk.java().toString(), "--enable-preview"));
    words.addAll(List.of("-XX:TieredStopAtLevel=1", "-Xlog:exceptions:file=exceptions.log"));
    words.addAll(List.of("-cp", classes.toString(), "NewestApis"));
    Outcome outcome = new Exploring(jdk, directory, classes).redflag(words.toArray(new String[0]));
    assertThat(outcome.status()).as(outcome.stderr()).isZero();
    if (mode.startsWith("run")) {
      assertThat(outcome.stdout()).isEqualTo("all correct\n");
    }
    // HotSpot clears the scoped values of a thread in which it throws this error.
    assertThat(
            Files.readAllLines(directory.resolve("exceptions.log")).stream()
                .filter(line -> line.contains("Exception <a 'java/lang/InternalError'")))
        .isEmpty();
  }
}
