package dev.redflag.text;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the lines of a text file with any line ending, in the encoding that its byte order mark
 * names, or else in UTF-8. Lines and files that exceed the limits are refused without being quoted.
 */
public final class LineReader implements Closeable {
  /** The maximum number of characters in a line. */
  public static final int MAX_LINE_LENGTH = 1_000_000;

  private static final char BYTE_ORDER_MARK = 0xFEFF;

  private final String file;
  private final Reader in;
  private final Charset charset;
  private final SizeLimit limit;
  private final StringBuilder text = new StringBuilder();
  private final char[] buffer = new char[8192];
  private int position;
  private int buffered;
  private long size;
  private long number;
  private boolean afterCarriageReturn;

  private LineReader(String file, Reader in, Charset charset, SizeLimit limit) {
    this.file = file;
    this.in = in;
    this.charset = charset;
    this.limit = limit;
  }

  /** Opens a file, which may also be a pipe. */
  public static LineReader open(Path file, SizeLimit limit) throws IOException {
    if (Files.isRegularFile(file)) {
      limit.check(file.toString(), Files.size(file));
    }
    InputStream in = Files.newInputStream(file);
    try {
      return of(file.toString(), in, limit);
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  /** Reads a stream that messages call {@code name}. */
  public static LineReader of(String name, InputStream in, SizeLimit limit) throws IOException {
    BOMInputStream marked =
        BOMInputStream.builder()
            .setInputStream(in)
            .setByteOrderMarks(
                ByteOrderMark.UTF_16LE,
                ByteOrderMark.UTF_16BE,
                ByteOrderMark.UTF_32LE,
                ByteOrderMark.UTF_32BE)
            .get();
    Charset charset =
        marked.hasBOM() ? Charset.forName(marked.getBOMCharsetName()) : StandardCharsets.UTF_8;
    return new LineReader(name, new InputStreamReader(marked, charset), charset, limit);
  }

  /** Reads a string that messages call {@code name}. */
  public static LineReader of(String name, String text) {
    return new LineReader(name, new StringReader(text), StandardCharsets.UTF_8, SizeLimit.NONE);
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
    int c = read();
    if (afterCarriageReturn && c == '\n') {
      c = read();
    }
    afterCarriageReturn = false;
    if (c < 0) {
      return null;
    }
    number++;
    text.setLength(0);
    // Files that were concatenated have byte order marks at the start of later lines too.
    while (c == BYTE_ORDER_MARK) {
      c = read();
    }
    for (; c >= 0 && !endsLine(c); c = read()) {
      if (text.length() == MAX_LINE_LENGTH) {
        throw error(
            "the line is longer than the limit of 1,000,000 characters; check that it is the right file");
      } else if (c == 0 && text.length() < 2) {
        throw error(
            "the line has a zero byte, as UTF-16 without a byte order mark does; save the file as UTF-8");
      }
      text.append((char) c);
    }
    afterCarriageReturn = c == '\r';
    return new Line(file, number, text.toString());
  }

  private int read() throws IOException {
    if (position >= buffered) {
      position = 0;
      buffered = in.read(buffer);
      size += buffered;
      limit.check(file, size);
    }
    return buffered < 0 ? -1 : buffer[position++];
  }

  private TextException error(String cause) {
    return new Line(file, number, "").error(cause);
  }

  private static boolean endsLine(int c) {
    return c == '\n' || c == '\r' || c == 0x85 || c == 0x2028 || c == 0x2029;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }

  /** Returns the encoding of the file. */
  public Charset charset() {
    return charset;
  }
}
