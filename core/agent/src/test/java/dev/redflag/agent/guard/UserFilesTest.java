package dev.redflag.agent.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.agent.options.BuildLayout;
import dev.redflag.analysis.file.OpenPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Which files a repetition may change. The tests only ask, and change none of them. */
class UserFilesTest {
  @TempDir Path project;

  private boolean mayWrite(Path file, BuildLayout.Output... outputs) throws IOException {
    UserFiles files =
        new UserFiles(
            BuildRecord.of(OpenPorts.UNKNOWN), project, List.of(outputs), List.of(), false);
    return files.effectOf(new FileChange(FileChange.Kind.WRITE, FileChange.real(file), null), true)
        == null;
  }

  private Path oldFile(String name) throws IOException {
    Path file = project.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.createFile(file);
  }

  @Test
  void aDirectoryThatTheUserNamesAsCodeStaysTheirs() throws IOException {
    assertThat(mayWrite(oldFile("data/orders.csv"), new BuildLayout.Output(project, null, false)))
        .isFalse();
    assertThat(
            mayWrite(
                oldFile("lib/cache"), new BuildLayout.Output(project.resolve("lib"), null, true)))
        .isFalse();
  }

  @Test
  void theBuildsDirectoryMayHaveAnyName() throws IOException {
    oldFile("pom.xml");
    BuildLayout.Output tests =
        new BuildLayout.Output(project.resolve("out/test-classes"), "shop", true);
    assertThat(mayWrite(oldFile("out/db.mv.db"), tests)).isTrue();

    BuildLayout.Output besideThePom =
        new BuildLayout.Output(project.resolve("test-classes"), "shop", true);
    assertThat(mayWrite(oldFile("orders.csv"), tests, besideThePom)).isFalse();
  }

  @Test
  void theJournalOfADatabaseAsksOnlyForThatDatabase() throws IOException {
    Path database = FileChange.real(oldFile("data/dev.mv.db"));
    UserFiles files =
        new UserFiles(BuildRecord.of(OpenPorts.UNKNOWN), project, List.of(), List.of(), true);
    FileChange trace =
        new FileChange(FileChange.Kind.WRITE, database.resolveSibling("dev.trace.db"), null);
    assertThat(files.effectOf(trace, true))
        .isEqualTo(new Effect(Effect.Kind.FILE, database.toString()));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aDeviceOrASettingOfTheSystemIsNoTemporaryFile() throws IOException {
    assertThat(mayWrite(Path.of("/dev/null"))).isTrue();
    assertThat(mayWrite(Path.of("/dev/stderr"))).isTrue();
    assertThat(mayWrite(Path.of("/dev/shm/queue"))).isTrue();
    assertThat(mayWrite(Path.of("/dev/ttyUSB0"))).isFalse();
    assertThat(mayWrite(Path.of("/proc/sys/kernel/hostname"))).isFalse();
  }
}
