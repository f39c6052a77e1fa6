package dev.redflag.detectors;

import org.jspecify.annotations.NullMarked;

/** The names by which options select the detectors that the production feature provides. */
@NullMarked
public final class ProductionNames {
  public static final String RACE_CHASER = "racechaser";
  public static final String DATA_COLLIDER = "datacollider";
  public static final String CAPER = "caper";
  public static final String LITE_HB = "litehb";
  public static final String FULL_HB = "fullhb";

  /** The suffix with which LiteHB or FullHB tracks synchronization, but checks no access. */
  public static final String TRACKING_ONLY = ":tracking";

  private ProductionNames() {}

  /** Returns true if a selection is LiteHB or FullHB, with or without {@link #TRACKING_ONLY}. */
  public static boolean isLiteOrFullHb(String selection) {
    return selection.equals(LITE_HB)
        || selection.equals(FULL_HB)
        || selection.equals(LITE_HB + TRACKING_ONLY)
        || selection.equals(FULL_HB + TRACKING_ONLY);
  }
}
