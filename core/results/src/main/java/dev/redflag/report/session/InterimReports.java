package dev.redflag.report.session;

import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Writes the reports of a launch or a build whenever exploration has found something, so that they
 * exist even if the process is killed. Safe for use by several threads.
 */
@NullMarked
public final class InterimReports implements AutoCloseable {
  /** The file in a session's directory that grows with each request. */
  static final String REQUESTS = "interim";

  private static final long POLL_MILLIS = 500;

  private final Set<Path> sessions = new HashSet<>();
  private final Runnable write;
  private boolean closed;

  /**
   * Creates a writer that watches no session yet.
   *
   * @param write writes the reports. It runs in another thread, but never after {@link #close}.
   */
  public InterimReports(Runnable write) {
    this.write = write;
  }

  /** Returns the results so far with a notice that keeps them from passing. */
  public static Run unfinished(Run run) {
    return run.withNotice(
        Notice.Kind.INCOMPLETE, "this report was written before the run had ended.");
  }

  /** Watches the directory of one more session. */
  public synchronized void watch(Path session) {
    if (sessions.isEmpty()) {
      Thread thread = new Thread(this::poll, "Redflag interim reports");
      thread.setDaemon(true);
      thread.start();
    }
    sessions.add(session);
  }

  private synchronized void poll() {
    long served = 0;
    try {
      while (!closed) {
        long requests =
            sessions.stream().mapToLong(path -> path.resolve(REQUESTS).toFile().length()).sum();
        if (requests != served) {
          served = requests;
          write.run();
        }
        wait(POLL_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    notifyAll();
  }
}
