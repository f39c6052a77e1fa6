package dev.redflag.agent.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** MultiRace with whole objects and arrays as its units. */
class CoarseUnitsIT {
  private static final String COARSE = "detector=multirace:objects:array=whole";

  @TempDir Path directory;

  @Test
  void theSettingsThatWarningsPrintLeaveOnlyTheRealRace() {
    ModelRun coarse = ModelRun.of(Jdk.running(), directory, "CoarseUnits", COARSE);
    List<String> settings =
        Pattern.compile("append (:\\S+) to the detector")
            .matcher(coarse.outcome().stderr())
            .results()
            .map(match -> match.group(1))
            .toList();
    assertThat(coarse.variables("proved")).isEmpty();
    assertThat(settings)
        .map(setting -> setting.replaceAll("#\\d+$", "#N"))
        .containsExactly(
            ":fields@new=programs.model.CoarseUnits#N",
            ":array=1@new=programs.model.CoarseUnits#N",
            ":array=1@new=programs.model.CoarseUnits#N",
            ":fields@programs.model.CoarseUnits.Copy");

    ModelRun one = ModelRun.of(Jdk.running(), directory, "CoarseUnits", COARSE + settings.get(1));
    assertThat(one.variables("suspected")).hasSize(3).contains("long[]").doesNotContain("int[]");

    ModelRun.of(Jdk.running(), directory, "CoarseUnits", COARSE + String.join("", settings))
        .provesOnly("long[]");
  }

  @Test
  void aDisabledAccessIsNotRememberedAndASuspendedOneIsAlwaysChecked() {
    ForkedJvm jvm = ForkedJvm.of(Jdk.running()).classPath(ModelRun.PROGRAMS).option("-Dmodes=true");

    ModelRun run = ModelRun.of(jvm, directory, "CoarseUnits", COARSE);

    assertThat(run.variables("suspected"))
        .map(variable -> variable.replaceAll(".*\\$", ""))
        .containsExactlyInAnyOrder("Pair.right", "Copy.left", "Copy.right");
    assertThat(run.outcome().stderr())
        .containsOnlyOnce("checking is suspended, and perhaps on other parts of one unit")
        .doesNotContain("Previous write of programs");
  }
}
