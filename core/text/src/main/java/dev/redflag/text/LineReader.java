package dev.redflag.text;

import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Reads the lines of a text file as people save it: in UTF-8, UTF-16 or UTF-32, with or without a
 * byte order mark, and with any line ending. A byte that is not valid UTF-8 is read as
 * Windows-1252, and the line records that guess. Lines and files that exceed the limits are refused
 * without being quoted.
 */
public final class LineReader implements Closeable {
  /** The maximum number of characters in a line. */
  public static final int MAX_LINE_LENGTH = 1_000_000;

  /** The characters 0x80 to 0x9F of Windows-1252. The others equal their Unicode values. */
  private static final String WINDOWS_1252 =
      "€\uFFFD‚ƒ„…†‡ˆ‰Š‹Œ\uFFFDŽ\uFFFD\uFFFD‘’“”•–—˜™š›œ\uFFFDžŸ";

  private static final char BYTE_ORDER_MARK = 0xFEFF;
  private static final char NO_BREAK_SPACE = 0xA0;

  private final String file;
  private final InputStream in;
  private final Decoder decoder;
  private final StringBuilder text = new StringBuilder();
  private long number;
  private boolean afterCarriageReturn;

  private LineReader(String file, InputStream in, SizeLimit limit) throws IOException {
    this.file = file;
    this.in = in;
    this.decoder = new Decoder(file, in, limit);
  }

  /** Opens a file, which may also be a pipe. */
  public static LineReader open(Path file, SizeLimit limit) throws IOException {
    if (Files.isRegularFile(file)) {
      limit.check(file.toString(), Files.size(file));
    }
    InputStream in = Files.newInputStream(file);
    try {
      return new LineReader(file.toString(), in, limit);
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  /** Reads a stream that messages call {@code name}. */
  public static LineReader of(String name, InputStream in, SizeLimit limit) throws IOException {
    return new LineReader(name, in, limit);
  }

  /** Reads a string that messages call {@code name}. */
  public static LineReader of(String name, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return new LineReader(name, new ByteArrayInputStream(bytes), SizeLimit.NONE);
  }

  /** Returns the next line that is not blank, or null at the end. */
  public @Nullable Line nextNonBlank() throws IOException {
    Line line = next();
    while (line != null && Blanks.strip(line.raw()).isEmpty()) {
      line = next();
    }
    return line;
  }

  /** Returns the next line, or null at the end. */
  public @Nullable Line next() throws IOException {
    int c = decoder.read();
    if (afterCarriageReturn && c == '\n') {
      c = decoder.read();
    }
    afterCarriageReturn = false;
    if (c < 0) {
      return null;
    }
    number++;
    text.setLength(0);
    // Files that were concatenated have byte order marks at the start of later lines too.
    while (c == BYTE_ORDER_MARK) {
      c = decoder.read();
    }
    int firstGuess = Integer.MAX_VALUE;
    for (; c >= 0 && !endsLine(c); c = decoder.read()) {
      if (text.length() == MAX_LINE_LENGTH) {
        throw new TextException(
            file
                + ":"
                + number
                + ": the line is longer than the limit of 1,000,000 characters; check that it is"
                + " the right file");
      }
      char decoded = (char) c;
      if (isInvalidByte(decoded)) {
        decoded = guess(c - Decoder.INVALID);
        if (decoded != NO_BREAK_SPACE) {
          firstGuess = Math.min(firstGuess, text.length());
        }
      }
      text.append(decoded);
    }
    afterCarriageReturn = c == '\r';
    return new Line(file, number, text.toString(), firstGuess);
  }

  private static boolean endsLine(int c) {
    return c == '\n' || c == '\r' || c == 0x85 || c == 0x2028 || c == 0x2029;
  }

  private boolean isInvalidByte(char c) {
    return Character.isLowSurrogate(c)
        && (text.length() == 0 || !Character.isHighSurrogate(text.charAt(text.length() - 1)));
  }

  private static char guess(int invalidByte) {
    if (invalidByte < 0x80) {
      return '\uFFFD';
    }
    return invalidByte < 0xA0 ? WINDOWS_1252.charAt(invalidByte - 0x80) : (char) invalidByte;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }

  /** Returns the encoding that was detected. */
  public Charset charset() {
    return decoder.charset();
  }
}
