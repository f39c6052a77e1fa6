package dev.redflag.analysis.finding;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The warnings that a detector gives for a whole object or array. Their two accesses may be to
 * different variables.
 */
@NullMarked
public final class CoarseWarnings {
  /** Begins a doubt that only the stored results of release 0.11.0 have. */
  private static final String DOUBT_OF_HOT_SITE = "The earlier line ran so often that Redflag ";

  private CoarseWarnings() {}

  /** Returns true if a doubt says that a hot site has not recorded the earlier access exactly. */
  static boolean isOfHotSite(@Nullable String doubt) {
    return doubt != null && doubt.startsWith(DOUBT_OF_HOT_SITE);
  }

  /**
   * Returns what the earlier access of such a warning is known to have accessed, or null if the
   * finding is about one variable.
   */
  public static @Nullable String earlierLocation(Finding finding) {
    String accuracy = finding.accuracy();
    boolean isOfUnit =
        accuracy != null
            && (accuracy.startsWith("object level") || accuracy.contains("of one unit"));
    if (!isOfUnit && !isOfHotSite(finding.context().doubt())) {
      return null;
    }
    return switch (finding.kind()) {
      case FIELD -> "some field of the same object";
      case ARRAY -> "some element of the same " + finding.variable();
      case STATIC, OBJECT, DEADLOCK, ATOMICITY -> null;
    };
  }
}
