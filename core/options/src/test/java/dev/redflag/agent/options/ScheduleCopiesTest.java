package dev.redflag.agent.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleCopiesTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"", "..", "../.."})
  @DisabledOnOs(OS.WINDOWS)
  void aCopyIsUsedOnlyWhileNoOtherUserCanReplaceIt(String writable) throws IOException {
    Path cache = directory.resolve("cache");
    Path schedule = Files.writeString(directory.resolve("a.schedule"), "steps");
    ScheduleCopies.keep(List.of(schedule), cache);
    Files.delete(schedule);
    Path copy = ScheduleCopies.locate(schedule, cache);
    assertThat(copy).hasContent("steps");

    Files.setPosixFilePermissions(
        copy.resolve(writable).normalize(), PosixFilePermissions.fromString("rwxrwxrwx"));

    assertThat(ScheduleCopies.locate(schedule, cache)).isEqualTo(schedule);
  }
}
