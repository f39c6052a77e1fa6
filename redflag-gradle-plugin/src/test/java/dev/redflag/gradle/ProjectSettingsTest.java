package dev.redflag.gradle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.util.List;
import java.util.Map;
import org.gradle.api.GradleException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProjectSettingsTest {
  @TempDir File root;

  @ParameterizedTest
  @CsvSource({
    "'', false, false, true",
    "true, false, false, true",
    "false, false, false, false",
    "true, true, false, false",
    "true, false, true, false"
  })
  void aCheckScansOnlyIfCandidatesCanFailIt(
      String value, boolean writingBaseline, boolean skip, boolean expected) {
    ProjectSettings settings =
        new ProjectSettings(
            Map.of("failOnCandidates", value), List.of(root), writingBaseline, false, skip);

    assertThat(settings.failsOnCandidates()).isEqualTo(expected);
  }

  @Test
  void aMistypedOptionFailsTheBuild() {
    assertThatThrownBy(
            new ProjectSettings(Map.of("twinz", ""), List.of(root), false, false, false)::options)
        .isInstanceOf(GradleException.class)
        .hasMessageContaining("twinz");
  }

  private static String fingerprint(File checkout, String file) {
    Map<String, String> given = Map.of("baseline", new File(checkout, file).toString());
    return new ProjectSettings(given, List.of(checkout), false, false, false).fingerprint();
  }

  @Test
  void cachedTestsDependOnTheOptionsButNotOnTheCheckoutsLocation() {
    assertThat(fingerprint(new File(root, "one"), "a.txt"))
        .isEqualTo(fingerprint(new File(root, "two"), "a.txt"))
        .isNotEqualTo(fingerprint(new File(root, "one"), "b.txt"));
  }
}
