package dev.redflag.agent.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Findings;
import dev.redflag.report.session.SessionFile;
import dev.redflag.report.session.SessionFolder;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.site.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agent thread is never started here, as if it had not got to run yet. */
class BackgroundReportsTest {
  private final List<String> printed = new ArrayList<>();
  @TempDir Path launch;
  private BackgroundReports reports;

  @BeforeEach
  void start() throws IOException {
    reports =
        new BackgroundReports(
            (race, repeat) -> printed.add(race.variable()), SessionFile.enter(launch).captured());
    reports.warmUp(race("sample"));
  }

  @AfterEach
  void closeFile() {
    reports.finish();
  }

  private static RaceRecord race(String field) {
    return new RaceRecord(
        "fasttrack",
        RaceRecord.LocationKind.FIELD,
        "a.B." + field,
        -1,
        true,
        0,
        null,
        false,
        write(field, "one"),
        write(field, "two"));
  }

  private static AccessRecord write(String field, String thread) {
    Site site = new Site("a.B", thread, "B.java", 7, 0, null, "a.B", field, "I", false);
    StackTraceElement[] stack = {site.frame()};
    return new AccessRecord(
        true, site, thread, stack, stack, true, new String[] {"lock"}, null, null, "1", "0");
  }

  private List<Finding> recovered() throws IOException {
    return SessionFolder.at(launch).outcome().unreported();
  }

  @Test
  void racesWaitUntilTheyAreCollected() throws IOException {
    reports.race(race("x"), false);
    reports.inFurtherTest(() -> race("y"));
    assertThat(printed).isEmpty();
    reports.drain();
    assertThat(printed).containsExactly("a.B.x", "a.B.y");
    assertThat(recovered()).isEmpty();
  }

  @Test
  void theLauncherRecoversAWaitingRace() throws IOException {
    reports.race(race("reported"), false);
    reports.drain();
    reports.race(race("x"), false);
    assertThat(recovered()).containsExactly(Findings.of(race("x"), 1).withRank(1));
  }

  @Test
  void aHalfWrittenRaceDoesNotHideTheOthers() throws IOException {
    reports.race(race("x"), false);
    reports.race(race("y"), false);
    try (Stream<Path> files = Files.list(launch)) {
      Path file = files.filter(f -> f.toString().endsWith(".captured")).findAny().orElseThrow();
      byte[] whole = Files.readAllBytes(file);
      Files.write(file, Arrays.copyOf(whole, whole.length - 20));
    }
    assertThat(recovered()).extracting(Finding::variable).containsExactly("a.B.x");
  }

  @Test
  void aRaceAfterTheFinalReportHasBegunIsReportedAtOnce() {
    reports.finish();
    reports.race(race("x"), false);
    assertThat(printed).containsExactly("a.B.x");
  }

  @Test
  void theQueueIsBounded() {
    for (int i = 0; i < 1_001; i++) {
      reports.inFurtherTest(() -> race("x"));
    }
    assertThat(printed).hasSize(1_001);
  }
}
