package dev.redflag.explore.tests;

import dev.redflag.agent.tests.FoundTest;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.explore.worker.Investigation;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of one test's exploration, before it is reported.
 *
 * @param undecided the investigation, if its failure counts only when the ordinary run fails too
 */
record Explored(
    FoundTest test,
    Exploration exploration,
    List<Finding> findings,
    @Nullable Investigation undecided) {
  /** Returns true if the test's ordinary run is likely never to end. */
  boolean expectsHang() {
    return undecided != null && undecided.undecidedKind() == Failure.Kind.HANG;
  }

  /** Returns false if a worker that runs this test before another one may fail or hang. */
  boolean canRunInWorker() {
    ExploredTest entry = exploration.tests().get(0);
    return entry.distinct() > 0 || entry.isOutOfTime() || entry.has(Reason.Cause.NO_SECOND_THREAD);
  }
}
