package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Libraries that inspect method references and object layouts work as they do without the agent.
 */
class InspectingLibrariesIT {
  @TempDir Path directory;

  @Test
  void theyGetTheSameAnswersAndAnInspectedReferenceStillRaces() throws IOException {
    String libraries = FrameworkJars.of("inspecting");
    Javac.compile(
        Jdk.running(),
        List.of(Path.of("src/test/resources/inspecting/Inspections.java")),
        directory,
        "-cp",
        libraries);
    ForkedJvm jvm =
        ForkedJvm.of(Jdk.running())
            .option(
                "-XX:TieredStopAtLevel=1",
                "-Djol.skipHotspotSAAttach=true",
                "-Djol.skipDynamicAttach=true",
                "-cp",
                libraries + File.pathSeparator + directory);
    Path json = directory.resolve("run.json");

    Outcome plain = jvm.run("Inspections");
    Outcome checked = jvm.agent(ForkedJvm.agentJar(), "json=" + json).run("Inspections");

    assertThat(checked.status()).as(checked.stderr()).isZero();
    assertThat(checked.stdout())
        .isEqualTo(plain.stdout())
        .contains("[class Inspections$Label, class java.lang.String]", "tea");
    assertThat(Findings.read(json).findings())
        .extracting(Findings.Finding::variable)
        .containsOnly("java.util.HashSet");
  }
}
