package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** The plugins in the distribution still offer the goals and parameters of release 0.2.0. */
class PluginCompatibilityIT {
  private static final Path RELEASE = Path.of("src/test/resources/compat/0.2.0");

  private static String entry(String artifact, String name) throws IOException {
    Path jar =
        Distribution.HOME.resolve(
            String.format(
                "repository/dev/redflag/%1$s/%2$s/%1$s-%2$s.jar", artifact, Distribution.VERSION));
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      return new String(
          zip.getInputStream(zip.getEntry(name)).readAllBytes(), StandardCharsets.ISO_8859_1);
    }
  }

  @Test
  void noMavenGoalOrParameterWasRemoved() throws IOException {
    String descriptor = entry("redflag-maven-plugin", "META-INF/maven/plugin.xml");
    assertThat(List.of("prepare-agent", "prepare-agent-integration", "check", "report", "baseline"))
        .allMatch(goal -> descriptor.contains("<goal>" + goal + "</goal>"));
    assertThat(Files.readAllLines(RELEASE.resolve("maven-parameters.txt")))
        .isNotEmpty()
        .allMatch(name -> descriptor.contains("<name>" + name + "</name>"));
  }

  @Test
  void noGradleParameterWasRemoved() throws IOException {
    assertThat(entry("redflag-gradle-plugin", "dev/redflag/gradle/RedflagExtension.class"))
        .contains(Files.readAllLines(RELEASE.resolve("gradle-parameters.txt")));
  }
}
