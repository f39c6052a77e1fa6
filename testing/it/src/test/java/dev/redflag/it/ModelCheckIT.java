package dev.redflag.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.happensbefore.RuleSet;
import dev.redflag.invisible.ModelCheck;
import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every call that changes a field of a modelled JDK object is a write, or has a listed reason. */
@Tag("full")
class ModelCheckIT {
  private static final Path REASONS = Path.of("src/test/resources/unreported-changes.txt");
  private static final String PACKAGES =
      "java.lang java.nio java.nio.charset java.security java.text java.util java.util.regex"
          + " java.util.zip javax.crypto com.sun.crypto.provider sun.nio.cs sun.security.provider"
          + " sun.text sun.util.calendar";

  static List<Jdk> jdks() {
    return Jdk.all();
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void aCallThatChangesAFieldRacesWithItself(Jdk jdk) throws IOException {
    ForkedJvm jvm = ForkedJvm.of(jdk).agent(ForkedJvm.agentJar(), "quiet");
    for (String name : PACKAGES.split(" ", -1)) {
      jvm.option("--add-opens=java.base/" + name + "=ALL-UNNAMED");
    }
    Outcome outcome =
        jvm.option("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"))
            .within(Duration.ofMinutes(5))
            .run(ModelCheck.class.getName());
    assertThat(outcome.status()).as(outcome.stderr()).isZero();

    List<String> excused =
        Files.readAllLines(REASONS).stream()
            .filter(line -> !line.startsWith("#"))
            .map(line -> "missed " + line.substring(0, line.indexOf('\t')))
            .toList();
    assertThat(outcome.stdout().lines())
        .containsAll(
            RuleSet.ofJdk().states().stream()
                .filter(row -> row.kind() == StateKind.OWNER || row.kind() == StateKind.BUFFER)
                .map(row -> "sample " + row.name())
                .toList())
        .filteredOn(line -> line.startsWith("missed ") && excused.stream().noneMatch(line::matches))
        .isEmpty();
  }
}
