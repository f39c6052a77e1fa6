package dev.redflag.explore.worker;

import dev.redflag.analysis.finding.Failure;
import dev.redflag.explore.search.SearchResult;
import dev.redflag.repeat.record.Effect;
import org.jspecify.annotations.Nullable;

/**
 * The state of a worker's answer to a request. Each reply replaces the previous one.
 *
 * @param search the result so far. It also says why a test could not be reached.
 * @param replayed the failure of a replay
 * @param findings the number of findings in the worker's report file
 * @param refused the effect that has ended the search
 */
public record Reply(
    int request,
    State state,
    SearchResult search,
    @Nullable Failure replayed,
    int findings,
    @Nullable Effect refused) {
  /** Creates a reply without a refused effect. */
  public Reply(
      int request, State state, SearchResult search, @Nullable Failure replayed, int findings) {
    this(request, state, search, replayed, findings, null);
  }

  /** How far a request has got. */
  public enum State {
    RUNNING,
    DONE,
    /** The class has ended without the test, which may have come before the previous request. */
    NOT_REACHED,
    /** The set-up of the test's class has failed, or did not end. */
    SET_UP_FAILED
  }
}
