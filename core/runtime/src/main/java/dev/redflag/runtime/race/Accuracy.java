package dev.redflag.runtime.race;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The labels with which a detector marks a warning about a whole object or array. Reports store
 * them in the key {@code accuracy}, so they belong to the format and never change.
 */
@NullMarked
public final class Accuracy {
  public static final String OBJECT_LEVEL = "object level";
  public static final String OTHER_PARTS = "perhaps on other parts of one unit";

  private Accuracy() {}

  /** Returns true if the two accesses of a warning may be to different variables. */
  public static boolean isCoarse(@Nullable String labels) {
    return labels != null && (labels.contains(OBJECT_LEVEL) || labels.contains(OTHER_PARTS));
  }
}
