package dev.redflag.explore.search;

/** Follows a search. */
public interface SearchListener {
  /** Receives the result so far, after each schedule and around the analysis of a failure. */
  void onProgress(SearchResult result);

  /** Returns true if the search should stop, because another one has succeeded. */
  default boolean isCancelled() {
    return false;
  }
}
