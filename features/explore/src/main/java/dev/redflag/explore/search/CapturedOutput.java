package dev.redflag.explore.search;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.List;

/** Keeps the end of what the running schedule prints. */
public final class CapturedOutput {
  private static final int MAX_BYTES = 4_096;
  private static final int MAX_LINES = 10;

  private final byte[] ring = new byte[MAX_BYTES];
  private long written;

  /** Replaces the standard streams. Loggers may keep the new ones for later schedules. */
  public void install() {
    System.setOut(new PrintStream(new Recorder(), false, Charset.defaultCharset()));
    System.setErr(new PrintStream(new Recorder(), false, Charset.defaultCharset()));
  }

  /** Forgets what earlier schedules have printed. */
  public synchronized void clear() {
    written = 0;
  }

  /** Returns the last lines since {@link #clear}. */
  public synchronized List<String> lastLines() {
    byte[] bytes = new byte[(int) Math.min(written, MAX_BYTES)];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = ring[(int) ((written - bytes.length + i) % MAX_BYTES)];
    }
    List<String> lines = new String(bytes, Charset.defaultCharset()).lines().toList();
    return List.copyOf(lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size()));
  }

  private final class Recorder extends OutputStream {
    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
      synchronized (CapturedOutput.this) {
        for (int i = 0; i < length; i++) {
          ring[(int) (written++ % MAX_BYTES)] = bytes[from + i];
        }
      }
    }
  }
}
