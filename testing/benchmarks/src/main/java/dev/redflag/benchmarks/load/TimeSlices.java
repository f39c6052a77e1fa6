package dev.redflag.benchmarks.load;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Runs several processes in turns of a tenth of a second, while the others are stopped. Each has
 * all cores during its turn, and a change in the machine's speed affects all of them alike. It
 * needs a POSIX shell.
 */
@NullMarked
public final class TimeSlices {
  private static final long TURN_MILLIS = 100;

  /** Sends the signal on each input line, and confirms it. */
  private static final String SIGNALLER =
      "while read signal pid; do kill -s $signal $pid; echo; done";

  private TimeSlices() {}

  /**
   * Runs processes to their end, and returns the sum of each one's turns in nanoseconds.
   *
   * @throws IOException if a process fails, or its turns exceed the timeout
   */
  public static long[] run(List<ProcessBuilder> commands, Duration timeout)
      throws IOException, InterruptedException {
    long[] nanos = new long[commands.size()];
    List<Process> started = new CopyOnWriteArrayList<>();
    Runnable killAll = () -> started.forEach(Process::destroyForcibly);
    Thread atExit = new Thread(killAll);
    Runtime.getRuntime().addShutdownHook(atExit);
    Process shell =
        new ProcessBuilder("sh", "-c", SIGNALLER)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      boolean[] ended = new boolean[nanos.length];
      for (int i = 0, left = nanos.length; left > 0; i = (i + 1) % nanos.length) {
        if (ended[i]) {
          continue;
        }
        long start = System.nanoTime();
        if (i == started.size()) {
          started.add(commands.get(i).start());
        }
        ended[i] = runTurn(shell, started.get(i));
        nanos[i] += System.nanoTime() - start;
        if (ended[i] ? started.get(i).exitValue() != 0 : nanos[i] > timeout.toNanos()) {
          throw new IOException("process " + (i + 1) + (ended[i] ? " failed" : " timed out"));
        }
        left -= ended[i] ? 1 : 0;
      }
      return nanos;
    } finally {
      killAll.run();
      shell.destroy();
      Runtime.getRuntime().removeShutdownHook(atExit);
    }
  }

  /** Returns true if the process has ended. */
  private static boolean runTurn(Process shell, Process process)
      throws IOException, InterruptedException {
    signal(shell, "CONT", process);
    boolean ended = process.waitFor(TURN_MILLIS, TimeUnit.MILLISECONDS);
    signal(shell, "STOP", process);
    return ended;
  }

  private static void signal(Process shell, String name, Process process) throws IOException {
    if (process.isAlive()) {
      shell
          .getOutputStream()
          .write((name + " " + process.pid() + "\n").getBytes(StandardCharsets.US_ASCII));
      shell.getOutputStream().flush();
      if (shell.getInputStream().read() < 0) {
        throw new IOException("the shell that sends the signals has ended");
      }
    }
  }
}
