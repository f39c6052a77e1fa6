package dev.redflag.agent.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassArchiveFlagsTest {
  @Test
  void namesEachFlagWhereverItIsGiven(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("args"), "-XX:+AutoCreateSharedArchive");

    assertThat(
            ClassArchiveFlags.warnings(
                List.of("java", "-XX:ArchiveClassesAtExit=a.jsa", "@" + file, "-jar", "a.jar"),
                Map.of("JDK_JAVA_OPTIONS", "-XX:AOTCache=a.aot -XX:AOTMode=on")))
        .satisfiesExactly(
            first -> assertThat(first).contains("-XX:+AutoCreateSharedArchive. Remove that flag"),
            second -> assertThat(second).contains("-XX:AOTMode=on. Remove that flag"),
            third -> assertThat(third).contains("-XX:ArchiveClassesAtExit. Remove that flag"));
  }

  @Test
  void aTrainingRunIsRefusedByItsFlag() {
    assertThat(ClassArchiveFlags.refusal(List.of("java", "-XX:AOTCacheOutput=a.aot"), Map.of()))
        .startsWith("-XX:AOTCacheOutput ");
    assertThat(
            ClassArchiveFlags.refusal(
                List.of("mvn"), Map.of("JAVA_TOOL_OPTIONS", "-Xmx1g -XX:AOTMode=record")))
        .startsWith("-XX:AOTMode=record ");
    assertThat(ClassArchiveFlags.refusal(new String[] {"-XX:AOTCache=a.aot", "-XX:AOTMode=auto"}))
        .isNull();
  }

  @Test
  void flagsWithWhichTheJvmStartsGetNoWarning() {
    List<String> command = List.of("java", "-XX:AOTMode=auto", "-XX:SharedArchiveFile=a", "Main");

    assertThat(ClassArchiveFlags.warnings(command, Map.of())).isEmpty();
  }
}
