package dev.redflag.agent.mode.explore.worker;

import dev.redflag.agent.mode.explore.search.SearchResult;
import dev.redflag.analysis.explore.Failure;
import org.jspecify.annotations.Nullable;

/**
 * The state of a worker's answer to a request. Each reply replaces the previous one.
 *
 * @param search the result so far. It also says why a test could not be reached.
 * @param replayed the failure of a replay
 * @param findings the number of findings in the worker's report file
 */
public record Reply(
    int request, boolean done, SearchResult search, @Nullable Failure replayed, int findings) {}
