package dev.redflag.explore.worker;

import dev.redflag.analysis.explore.ScheduleFile;
import dev.redflag.explore.search.Explorer;
import dev.redflag.explore.story.ProjectCode;
import dev.redflag.predict.Steering;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * What the scheduler does in a JVM whose classes have scheduling points.
 *
 * @param replay the only schedule to run
 * @param steering the finding that {@code redflag confirm} wants forced
 * @param channel the connection of a worker
 */
public record ControlledJvm(
    Results results,
    Explorer explorer,
    ProjectCode project,
    @Nullable ScheduleFile replay,
    @Nullable Steering steering,
    @Nullable WorkerChannel channel) {

  /** Work that needs the detector's hooks off. */
  public interface Task<T> {
    T run() throws IOException;
  }

  /** Runs the agent's own code in a thread of the program. */
  public static <T> T unobserved(Task<T> task) {
    ThreadState state = Threads.current();
    boolean outer = state.enterRuntime();
    try {
      return task.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      state.inRuntime = outer;
    }
  }
}
