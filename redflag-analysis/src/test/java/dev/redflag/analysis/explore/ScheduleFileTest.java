package dev.redflag.analysis.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.redflag.analysis.explore.ScheduleFile.Entry;
import dev.redflag.runtime.mode.explore.model.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
          List.of("a.Cart.total"),
          List.of(
              new Entry("main.1", Operation.START, "START;;"),
              new Entry("main.1", Operation.READ, READ),
              new Entry("main.1", Operation.READ, READ),
              new Entry("main", Operation.READ, READ)));

  @TempDir Path directory;

  private ScheduleFile read(String text) throws IOException {
    return ScheduleFile.read(Files.writeString(directory.resolve("a.schedule"), text));
  }

  @Test
  void versionOneIsWrittenAndRead() throws IOException {
    Path file = directory.resolve("new/a.schedule");
    SCHEDULE.write(file);
    assertThat(file).hasContent(VERSION_1);
    assertThat(read(VERSION_1)).isEqualTo(SCHEDULE);
    assertThat(read("\ufeff# a note\r\n" + VERSION_1.replace("\n", " \r\n"))).isEqualTo(SCHEDULE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          redflag-schedule 1 | redflag-schedule 2 | in line 1, version 2 needs a newer Redflag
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
