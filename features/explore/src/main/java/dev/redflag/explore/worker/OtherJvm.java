package dev.redflag.explore.worker;

import dev.redflag.analysis.finding.Failure;
import dev.redflag.explore.search.Limits;
import dev.redflag.explore.search.SearchResult;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A JVM that runs schedules for this one. If it fails to finish a search, its last result counts.
 */
public interface OtherJvm extends AutoCloseable {
  /** Searches the schedules of a test. */
  Reply search(Target target, Limits limits) throws IOException;

  /** Searches the schedules of the program that the JVM runs. */
  SearchResult searchProgram(Limits limits) throws IOException;

  /** Replays a schedule of a test, or of the program, and returns its failure if it has one. */
  @Nullable Failure replay(@Nullable Target target, String schedule, boolean mayRunTwice)
      throws IOException;

  @Override
  void close();
}
