package dev.redflag.agent.mode.explore.program;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.List;

/** Shows what the first schedule of a program prints, and keeps the end of every other output. */
final class ProgramOutput {
  private static final int MAX_BYTES = 4_096;
  private static final int MAX_LINES = 10;

  private final PrintStream out = System.out;
  private final PrintStream err = System.err;
  private final byte[] ring = new byte[MAX_BYTES];
  private long written;
  private int schedules;

  /** Replaces the standard streams, which the previous schedule may have closed or replaced. */
  synchronized void beginSchedule() {
    written = 0;
    boolean shown = schedules++ == 0;
    System.setOut(shown ? out : new PrintStream(new Recorder(), false, Charset.defaultCharset()));
    System.setErr(shown ? err : new PrintStream(new Recorder(), false, Charset.defaultCharset()));
  }

  /** Returns the last lines of the latest schedule, unless they were shown. */
  synchronized List<String> lastLines() {
    byte[] bytes = new byte[(int) Math.min(written, MAX_BYTES)];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = ring[(int) ((written - bytes.length + i) % MAX_BYTES)];
    }
    List<String> lines = new String(bytes, Charset.defaultCharset()).lines().toList();
    return lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size());
  }

  private final class Recorder extends OutputStream {
    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
      synchronized (ProgramOutput.this) {
        for (int i = 0; i < length; i++) {
          ring[(int) (written++ % MAX_BYTES)] = bytes[from + i];
        }
      }
    }
  }
}
