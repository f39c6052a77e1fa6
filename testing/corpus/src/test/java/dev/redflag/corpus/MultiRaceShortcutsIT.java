package dev.redflag.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * In generated programs whose order is forced, the same units of MultiRace warn with and without
 * its shortcuts. {@code -Dredflag.programs=2000 -Dredflag.programs.first=12345} chooses other
 * seeds.
 */
@Tag("full")
class MultiRaceShortcutsIT {
  private static final int COUNT = Integer.getInteger("redflag.programs", 80);
  private static final int FIRST = Integer.getInteger("redflag.programs.first", 0);

  /** A thread gets its table of checked ranges only after many repeated accesses. */
  private static final String WARM_UP =
      "{ int[] own = new int[2]; for (int i = 0; i < 2100; i++) { own[0]++; Turns.keep(own.hashCode()); } }";

  private static final Pattern SETTING = Pattern.compile("append :(\\S+)");
  private static final Pattern PROGRAM = Pattern.compile("random\\.P\\d+");

  @TempDir static Path directory;
  private static Path classes;

  @BeforeAll
  static void compile() throws IOException {
    classes =
        RandomProgram.compile(
            directory,
            FIRST,
            COUNT,
            source -> source.replaceAll("void thread\\d\\(\\) \\{", "$0 " + WARM_UP));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "multirace:objects:array=whole",
        "multirace:all:objects:array=whole",
        "multirace:objects:array=4",
        "multirace:array=whole:array=3@double[]:objects@new=random:array=1@long[]"
      })
  void theSameUnitsWarn(String detector) throws IOException {
    // A recorder passes every access to the detector.
    Set<String> without =
        warningUnits(detector, "prune=off", "record=" + directory.resolve("trace"));
    Set<String> with = warningUnits(detector, "prune=on");

    assertThat(without).hasSizeGreaterThan(COUNT / 2).anyMatch(unit -> unit.contains("@new="));
    assertThat(with).containsExactlyElementsOf(without);
  }

  /** Names a coarse unit by its allocation site, and any other one by its program and variable. */
  private static Set<String> warningUnits(String detector, String... options) throws IOException {
    Path json = directory.resolve("findings.json");
    Outcome outcome =
        ForkedJvm.of(Jdk.running())
            .option("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
            .agent(
                ForkedJvm.agentJar(),
                "json=" + json,
                "detector=" + detector,
                String.join(",", options))
            .classPath(classes)
            .run("random.Main");
    assertThat(outcome.stdout()).as(outcome.stderr()).isEqualTo("done" + System.lineSeparator());

    Set<String> units = new TreeSet<>();
    JsonObject report = JsonParser.parseString(Files.readString(json)).getAsJsonObject();
    for (JsonElement each : report.getAsJsonArray("findings")) {
      JsonObject finding = each.getAsJsonObject();
      Matcher setting = SETTING.matcher(String.valueOf(finding.get("accuracy")));
      Matcher program = PROGRAM.matcher(finding.get("accesses").toString());
      assertThat(program.find()).isTrue();
      units.add(
          setting.find()
              ? setting.group(1)
              : program.group() + " " + finding.get("variable").getAsString());
    }
    return units;
  }
}
