package dev.redflag.analysis.finding;

import dev.redflag.runtime.thread.LastSynchronization;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads the synchronization object out of {@link FindingAccess#synchronization}. Files of release
 * 0.1.0 have other words for the same facts.
 */
@NullMarked
public final class SyncPhrases {
  private SyncPhrases() {}

  /** Returns what the thread released after its access, or null. */
  public static @Nullable String releasedSince(FindingAccess access) {
    return after(
        access, LastSynchronization.PUBLISHED_SINCE, "has since published that access by ");
  }

  /** Returns what the thread last released before its access, if it released nothing after it. */
  public static @Nullable String releasedBefore(FindingAccess access) {
    return after(
        access,
        LastSynchronization.PUBLISHED_BEFORE,
        "has not published that access; before it, it last published by ");
  }

  /** Returns what the thread last acquired before its access, or null. */
  public static @Nullable String acquired(FindingAccess access) {
    return after(access, LastSynchronization.LEARNED, "last learned of other threads by ");
  }

  private static @Nullable String after(FindingAccess access, String... beginnings) {
    String phrase = access.synchronization();
    for (String beginning : beginnings) {
      if (phrase != null && phrase.startsWith(beginning)) {
        return phrase.substring(beginning.length());
      }
    }
    return null;
  }
}
