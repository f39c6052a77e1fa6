package dev.redflag.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WindowsCommandTest {
  @Test
  void findsScriptsOnThePathAndInTheWorkingDirectory(@TempDir Path current, @TempDir Path bin)
      throws IOException {
    Files.createFile(bin.resolve("mvn"));
    String maven = Files.createFile(bin.resolve("mvn.cmd")).toString();
    String gradle = Files.createFile(current.resolve("gradlew.bat")).toString();
    String path = "absent;" + bin;

    assertThat(WindowsCommand.resolve(List.of("mvn", "test"), current, path))
        .containsExactly(maven, "test");
    assertThat(WindowsCommand.resolve(List.of("./gradlew"), current, path)).containsExactly(gradle);
    assertThat(WindowsCommand.resolve(List.of("java"), current, path)).containsExactly("java");
  }
}
