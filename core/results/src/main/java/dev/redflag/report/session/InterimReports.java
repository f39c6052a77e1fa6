package dev.redflag.report.session;

import dev.redflag.analysis.file.ShutdownHook;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes the reports of a launch or a build whenever exploration has found something, so that they
 * exist even if the process is killed. Safe for use by several threads.
 */
@NullMarked
public final class InterimReports implements AutoCloseable {
  /** The file in a session's directory that grows with each request. */
  private static final String REQUESTS = "interim";

  private static final long POLL_MILLIS = 500;
  private static final int POLLS_PER_PERIOD = 30;

  private final Set<Path> sessions = new HashSet<>();
  private final Runnable write;
  private boolean closed;
  private @Nullable ShutdownHook atShutdown;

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

  /** Asks the owner of a session's directory to write its reports now. */
  public static void request(Path session) {
    try {
      Files.write(
          session.resolve(REQUESTS),
          new byte[1],
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      // The session is over.
    }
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

  /**
   * Also writes the reports at regular intervals, for a long run that the user may interrupt.
   *
   * @param last runs if this JVM shuts down before {@link #close}
   */
  public synchronized void writeRegularly(Runnable last) {
    if (atShutdown == null) {
      atShutdown = new ShutdownHook("Redflag last report", last);
    }
  }

  private synchronized void poll() {
    long served = 0;
    try {
      for (int polls = 1; !closed; polls++) {
        long requests =
            sessions.stream().mapToLong(path -> path.resolve(REQUESTS).toFile().length()).sum();
        if (requests != served || (atShutdown != null && polls % POLLS_PER_PERIOD == 0)) {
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
    if (atShutdown != null) {
      atShutdown.close();
    }
    notifyAll();
  }
}
