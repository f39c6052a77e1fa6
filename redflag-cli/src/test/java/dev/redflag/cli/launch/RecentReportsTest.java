package dev.redflag.cli.launch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.run.Run;
import dev.redflag.report.json.JsonInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecentReportsTest {
  @TempDir Path cache;

  private static Run racyRun() throws IOException {
    return JsonInput.read(Path.of("src/test/resources/compat/0.1.0/run.json"));
  }

  @Test
  void keepsTheNewestReportsAndLeavesOtherFilesAlone() throws IOException {
    Path directory = Files.createDirectory(cache.resolve("reports"));
    Path other = Files.createFile(directory.resolve("mine.json"));
    for (int i = 10; i < 40; i++) {
      Files.createFile(directory.resolve("run-10000000000" + i + "-1.json"));
    }
    RecentReports reports = new RecentReports(cache);
    reports.save(racyRun());

    assertThat(reports.newestFirst()).hasSize(20);
    assertThat(JsonInput.read(reports.newestFirst().get(0)).findings()).hasSize(2);
    assertThat(other).exists();
  }

  @Test
  void savesNothingOfARunWithoutResults() throws IOException {
    new RecentReports(cache).save(racyRun().withFindings(List.of()));
    assertThat(cache).isEmptyDirectory();
  }

  @Test
  void ignoresACacheThatCannotBeWritten() throws IOException {
    RecentReports reports = new RecentReports(Files.createFile(cache.resolve("file")));
    reports.save(racyRun());
    assertThat(reports.newestFirst()).isEmpty();
  }
}
