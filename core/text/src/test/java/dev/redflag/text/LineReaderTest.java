package dev.redflag.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineReaderTest {
  private static List<Line> lines(byte[] bytes) throws IOException {
    List<Line> lines = new ArrayList<>();
    try (LineReader in = LineReader.of("f", new ByteArrayInputStream(bytes), SizeLimit.SETTINGS)) {
      for (Line line = in.nextNonBlank(); line != null; line = in.nextNonBlank()) {
        lines.add(line);
      }
    }
    return lines;
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void encodingAndLineEndingDoNotMatter(String charset) throws IOException {
    String first = "ab" + "größe😀".repeat(3_000);
    for (String end : List.of("\n", "\r\n", "\r", "\u0085", "\u2028")) {
      String text = first + end + " \t\u00a0" + end + "last";
      List<Line> clean = lines((first + "\n\nlast\n").getBytes(UTF_8));
      assertThat(clean).extracting(Line::raw).containsExactly(first, "last");
      assertThat(clean).extracting(Line::number).containsExactly(1L, 3L);
      assertThat(lines(("\ufeff" + text).getBytes(Charset.forName(charset)))).isEqualTo(clean);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
  void utf16WithoutAByteOrderMarkIsRefused(String charset) {
    assertThatThrownBy(() -> lines("# a\nb".getBytes(Charset.forName(charset))))
        .hasMessageContainingAll(
            "f:1: ", "UTF-16 without a byte order mark", "save the file as UTF-8");
  }

  @Test
  void anInvalidByteMattersOnlyInTheInterpretedPart() throws IOException {
    Line line = lines("a b # “geprüft”…".getBytes(Charset.forName("windows-1252"))).get(0);
    assertThat(line.before(4)).isEqualTo("a b ");
    assertThatThrownBy(() -> line.before(8))
        .hasMessage("f:1: the byte in column 7 is not valid UTF-8; save the file as UTF-8");
  }

  private static InputStream endless(String repeated) {
    return new InputStream() {
      @Override
      public int read() {
        return repeated.charAt(0);
      }

      @Override
      public int read(byte[] to, int from, int length) {
        Arrays.fill(to, from, from + length, (byte) repeated.charAt(0));
        if (length > 0) {
          to[from] = (byte) repeated.charAt(1);
        }
        return length;
      }
    };
  }

  @Test
  void anEndlessLineIsRefusedWithoutBeingQuoted() throws IOException {
    assertThat(lines("x".repeat(LineReader.MAX_LINE_LENGTH).getBytes(UTF_8))).hasSize(1);
    LineReader in = LineReader.of("f", endless("xx"), SizeLimit.NONE);
    assertThatThrownBy(in::next)
        .hasMessage(
            "f:1: the line is longer than the limit of 1,000,000 characters; check that it is the"
                + " right file");
  }

  @Test
  void aLargeFileOrStreamIsRefused(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("large");
    try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
      out.setLength(SizeLimit.SETTINGS.bytes() + 1);
    }
    String cause = ": the file is larger than the limit of 64 MiB; check that it is the right file";
    assertThatThrownBy(() -> LineReader.open(file, SizeLimit.SETTINGS)).hasMessage(file + cause);
    LineReader in = LineReader.of("f", endless(" \n"), SizeLimit.SETTINGS);
    assertThatThrownBy(in::nextNonBlank).hasMessage("f" + cause);
  }

  @Test
  void suggestsOnlySimilarNames() {
    List<String> names = List.of("Field", "Method", "r");
    assertThat(Spelling.hint("feild", names)).isEqualTo(" (did you mean 'Field'?)");
    assertThat(Spelling.hint("x", names)).isEmpty();
    assertThat(Spelling.hint("Variable", names)).isEmpty();
  }

  @Test
  void excerptsAreShortAndPrintable() {
    assertThat(Excerpt.of("a\u001b[0m")).isEqualTo("a\\u001b[0m");
    assertThat(Excerpt.of("x".repeat(10_000))).hasSize(163).endsWith("...");
  }

  @Test
  void splitsOutsideQuotes() {
    assertThat(Quotes.split("a, \"b, c\" ,,'d' ,it's", ","))
        .containsExactly("a", "b, c", "d", "it's");
  }

  @Test
  void nounsAgreeWithTheirNumbers() {
    assertThat(Plural.format("%,d run{s}, %,d class{es}, %,d class{es}", 1, 1_001, 1))
        .isEqualTo("1 run, 1,001 classes, 1 class");
  }
}
