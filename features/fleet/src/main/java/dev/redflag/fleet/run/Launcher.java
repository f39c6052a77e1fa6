package dev.redflag.fleet.run;

import dev.redflag.analysis.run.Run;
import dev.redflag.fleet.SitePairName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Runs a command for a {@link FleetRun}. Each method returns the launcher's exit status.
 *
 * @param <E> the exception by which the launcher reports that it cannot run the command
 */
@NullMarked
public interface Launcher<E extends Exception> {
  /**
   * The result of a command that ran with a detector.
   *
   * @param status the command's exit status
   * @param runs the result of each JVM
   * @param counters the detector's counters, summed over all JVMs
   */
  record Result(int status, List<Run> runs, Map<String, Long> counters) {}

  /** Receives the result when the command has ended, before the launcher writes its reports. */
  interface Listener {
    void onEnd(Result result) throws IOException;
  }

  /** Runs a command without a detector. */
  int runUnchecked(List<String> command) throws E, IOException, InterruptedException;

  /** Runs a command with RaceChaser, which tests all pairs within one budget. */
  int testPairs(List<String> command, List<SitePairName> pairs, Listener listener)
      throws E, IOException, InterruptedException;

  /** Runs a command with Caper, which records the sites that it sees next to the pairs file. */
  int observe(List<String> command, Path pairs, boolean escape, Listener listener)
      throws E, IOException, InterruptedException;
}
