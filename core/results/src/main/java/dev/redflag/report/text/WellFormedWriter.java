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

  /** Reports are written in tiny pieces, for each of which {@link #out} would take a lock. */
  private final char[] buffer = new char[8_192];

  private int buffered;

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
    write(new String(chars, offset, length), 0, length);
  }

  @Override
  public void write(String text, int offset, int length) throws IOException {
    for (int i = offset; i < offset + length; i++) {
      write(text.charAt(i));
    }
  }

  @Override
  public void write(int character) throws IOException {
    char c = (char) character;
    boolean paired = pending != 0 && Character.isLowSurrogate(c);
    if (pending != 0) {
      put(paired ? pending : REPLACEMENT);
      pending = 0;
    }
    if (Character.isHighSurrogate(c)) {
      pending = c;
    } else {
      put((paired || !Character.isLowSurrogate(c)) ? c : REPLACEMENT);
    }
  }

  private void put(char c) throws IOException {
    if (buffered == buffer.length) {
      drain();
    }
    buffer[buffered++] = c;
  }

  private void drain() throws IOException {
    out.write(buffer, 0, buffered);
    buffered = 0;
  }

  @Override
  public void flush() throws IOException {
    drain();
    out.flush();
  }

  @Override
  public void close() throws IOException {
    if (pending != 0) {
      put(REPLACEMENT);
      pending = 0;
    }
    try (out) {
      drain();
    }
  }
}
