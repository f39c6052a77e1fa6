package dev.redflag.trace.std;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.trace.event.Event;
import dev.redflag.trace.event.Names;
import dev.redflag.trace.event.Trace;
import dev.redflag.trace.std.StdWriter.Encoding;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** STD traces as people and other tools write them. */
class TypedStdTest {
  private static final String CLEAN = "T0|begin(x)|1\nT0|w(V)|2\nT0|end(x)|1\n";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\ufeff" + CLEAN,
        "\n# a comment\n" + CLEAN + "\n\n",
        "T0|begin|1\rT0|w(V)|2\rT0|branch|1\rT0|req(L)|1\rT0|end|1",
        " T0 | BEGIN() | 1\u00a0\r\n\tT0|W( V )|2\t\r\nT0|End|1 "
      })
  void readsLikeACleanFile(String text, @TempDir Path directory) throws IOException {
    for (String charset : List.of("UTF-8", "UTF-16", "x-UTF-16LE-BOM")) {
      Trace trace =
          StdReader.read(
              Files.write(directory.resolve("t"), text.getBytes(Charset.forName(charset))));
      assertThat(StdWriter.write(trace, Encoding.EXACT)).isEqualTo(CLEAN);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"worker", "", "a b", "#", "a\u0085"})
  void thingsWithOneNameStayDistinct(String name) throws IOException {
    Names names = new Names();
    for (int i = 0; i < 2; i++) {
      names.addThread(name);
      names.addObject(Names.TracedObject.variable("V"));
    }
    List<Event> events =
        List.of(new Event.Access(0, true, 0, 0, 0), new Event.Access(1, true, 1, 0, 0));
    Trace read = StdReader.read(StdWriter.write(new Trace(names, events), Encoding.EXACT));
    assertThat(read.names().threads()).isEqualTo(2);
    assertThat(read.names().objects()).isEqualTo(2);
  }
}
