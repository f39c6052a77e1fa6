package dev.redflag.explore.search;

import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.ProgramThreads;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps the end of what the running schedule prints. */
public final class CapturedOutput {
  private static final int MAX_BYTES = 4_096;
  private static final int MAX_LINES = 10;

  private final byte[] ring = new byte[MAX_BYTES];
  private long written;

  /** Whether the streams of {@link #forward} still write to those that they have replaced. */
  private volatile boolean forwards;

  /** Replaces the standard streams. Loggers may keep the new ones for later schedules. */
  public void install() {
    forwards = false;
    System.setOut(new PrintStream(new Recorder(null), false, Charset.defaultCharset()));
    System.setErr(new PrintStream(new Recorder(null), false, Charset.defaultCharset()));
  }

  /** Lets the program's output through until {@link #install}, except that of aborted threads. */
  public void forward() {
    forwards = true;
    System.setOut(new PrintStream(new Recorder(System.out), false, charsetOf("stdout")));
    System.setErr(new PrintStream(new Recorder(System.err), false, charsetOf("stderr")));
  }

  private static Charset charsetOf(String stream) {
    String name =
        System.getProperty(stream + ".encoding", System.getProperty("sun." + stream + ".encoding"));
    return (name != null && Charset.isSupported(name))
        ? Charset.forName(name)
        : Charset.defaultCharset();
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
    String text = new String(bytes, Charset.defaultCharset());
    // The rest of a word that the ring has cut could be that of a secret, which no report would
    // know.
    List<String> lines =
        (written > MAX_BYTES ? text.replaceFirst("^\\S+", "...") : text).lines().toList();
    return List.copyOf(lines.subList(Math.max(0, lines.size() - MAX_LINES), lines.size()));
  }

  private final class Recorder extends OutputStream {
    private final @Nullable PrintStream original;

    Recorder(@Nullable PrintStream original) {
      this.original = original;
    }

    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
      ProgramThread writer = ProgramThreads.current();
      if (writer != null && writer.aborts > 0 && writer.exit != ProgramThread.Exit.NONE) {
        return; // The schedule is over, and the program takes Redflag's abort for its own error.
      } else if (original != null && forwards) {
        original.write(bytes, from, length);
        original.flush();
        return;
      }
      synchronized (CapturedOutput.this) {
        for (int i = 0; i < length; i++) {
          ring[(int) (written++ % MAX_BYTES)] = bytes[from + i];
        }
      }
    }
  }
}
