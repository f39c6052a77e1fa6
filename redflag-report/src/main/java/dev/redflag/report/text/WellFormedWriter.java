package dev.redflag.report.text;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * Writes U+FFFD in place of each unpaired surrogate. A program can put one into any name, and the
 * UTF-8 encoder would reject the whole report.
 */
@NullMarked
public final class WellFormedWriter extends Writer {
  private static final char REPLACEMENT = '\ufffd';

  private final Writer out;

  /** A high surrogate that waits for its partner, or 0. */
  private char pending;

  public WellFormedWriter(Writer out) {
    this.out = out;
  }

  /** Opens a file for writing in UTF-8. */
  public static Writer open(Path file) throws IOException {
    return new WellFormedWriter(Files.newBufferedWriter(file));
  }

  @Override
  public void write(char[] chars, int offset, int length) throws IOException {
    int unwritten = offset;
    for (int i = offset; i < offset + length; i++) {
      if (pending != 0 || Character.isSurrogate(chars[i])) {
        out.write(chars, unwritten, i - unwritten);
        unwritten = i + 1;
        writeNearSurrogate(chars[i]);
      }
    }
    out.write(chars, unwritten, offset + length - unwritten);
  }

  private void writeNearSurrogate(char c) throws IOException {
    boolean paired = pending != 0 && Character.isLowSurrogate(c);
    if (pending != 0) {
      out.write(paired ? pending : REPLACEMENT);
      pending = 0;
    }
    if (Character.isHighSurrogate(c)) {
      pending = c;
    } else {
      out.write((paired || !Character.isLowSurrogate(c)) ? c : REPLACEMENT);
    }
  }

  @Override
  public void flush() throws IOException {
    out.flush();
  }

  @Override
  public void close() throws IOException {
    if (pending != 0) {
      out.write(REPLACEMENT);
      pending = 0;
    }
    out.close();
  }
}
