package dev.redflag.analysis.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.redflag.analysis.explore.ScheduleFile.Entry;
import dev.redflag.runtime.mode.replay.Operation;
import dev.redflag.runtime.mode.replay.Rules;
import dev.redflag.runtime.mode.replay.StaleChoice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleFileTest {
  private static final String VERSION_1 =
      """
      redflag-schedule 1
      subject a.CartTest#adds two items
      seed -42
      clock 1000 1767225600000
      racy a.Cart.total
      step 1 START START;;
      step 2 READ READ;a.Cart.total;a.Cart.add(Cart.java:7)
      turn main.1 1 2*2
      turn main 2
      end 4
      """;

  private static final String READ = "READ;a.Cart.total;a.Cart.add(Cart.java:7)";

  private static final ScheduleFile SCHEDULE =
      new ScheduleFile(
          "a.CartTest#adds two items",
          -42,
          1000,
          1767225600000L,
          ScheduleFile.VERSION_1,
          List.of("a.Cart.total"),
          List.of(
              new Entry("main.1", Operation.START, "START;;", "", false),
              new Entry("main.1", Operation.READ, READ, "", false),
              new Entry("main.1", Operation.READ, READ, "", false),
              new Entry("main", Operation.READ, READ, "", false)),
          ReplayContext.NONE);

  @TempDir Path directory;

  private ScheduleFile read(String text) throws IOException {
    return ScheduleFile.read(Files.writeString(directory.resolve("a.schedule"), text));
  }

  @Test
  void versionOneIsWrittenAndRead() throws IOException {
    assertThat(SCHEDULE.text()).isEqualTo(VERSION_1);
    assertThat(read(VERSION_1)).isEqualTo(SCHEDULE);
    assertThat(read("\ufeff# a note\r\n" + VERSION_1.replace("\n", " \r\n"))).isEqualTo(SCHEDULE);
  }

  @Test
  void versionTwoKeepsTheRulesAndTheCalls() throws IOException {
    String call = "CALL;Cart.add;a.CartTest.adds(CartTest.java:9);pt";
    ScheduleFile schedule =
        new ScheduleFile(
            "a.CartTest#adds",
            1,
            2,
            3,
            new Rules(
                Rules.Granularity.COARSE, 50_000, Set.of("main.1:my worker-"), Set.of("a.Stop")),
            List.of(),
            List.of(
                new Entry("main", Operation.READ, READ, call, true),
                new Entry("main", Operation.READ, READ, call, false),
                new Entry("main.1", Operation.TIMEOUT, READ, "", false)),
            ReplayContext.NONE);
    assertThat(schedule.text())
        .startsWith("redflag-schedule 2\n")
        .contains("points coarse 50000\n");
    assertThat(read(schedule.text())).isEqualTo(schedule);
  }

  @Test
  void staleReadsAreKept() throws IOException {
    String text =
        VERSION_1
            .replace("schedule 1", "schedule 2")
            .replace(
                "racy a.Cart.total\n",
                "points fine 9\nweak-memory on\nstale main.1 2 3 lasting a.Cart.total;a.Cart.adds two\n");

    assertThat(read(text).rules().weakMemory()).isTrue();
    assertThat(read(text).stale())
        .containsExactly(new StaleChoice("main.1", "a.Cart.total;a.Cart.adds two", 2, 3, true));
    assertThat(read(text).text()).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          redflag-schedule 1 | redflag-schedule 3 | in line 1, version 3 needs a newer Redflag
          redflag-schedule 1 | redflag-schedule 2 | incomplete: it has no line 'points'
          racy a.Cart.total  | points medium 5    | the points must be fine or coarse
          racy a.Cart.total  | stale m 1 0 once x | a count is out of range
          racy a.Cart.total  | stale m 1 1 ever x | must be once or lasting
          racy a.Cart.total  | in 1 START;;       | in line 5, step 1 is not defined
          redflag-schedule 1 | {                  | is not a schedule file
          end 4              | ''                 | incomplete: it has no line 'end'
          turn main 2        | ''                 | 4 steps are announced, but the file has 3
          turn main 2        | turn main 9        | in line 9, step 9 is not defined
          2*2                | 2*99999999         | a count is out of range
          seed -42           | seed x             | in line 3, a number is not valid
          START;;            | BEGIN;;            | the step is damaged
          """)
  void damageIsNamed(String original, String damaged, String message) {
    assertThatIOException()
        .isThrownBy(() -> read(VERSION_1.replace(original, damaged)))
        .withMessageContaining(message);
  }
}
