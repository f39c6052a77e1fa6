package dev.redflag.analysis.scan;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Some directories and jars of classes as they were at the base revision.
 *
 * @param change how they differ now. Without the base, that is every member of each changed file.
 * @param copies by each one that differs, a directory with the base's classes and resources
 * @param obstacle why the base could not be compiled, as a clause; null if it was
 */
public record BaseCode(Change change, Map<Path, Path> copies, @Nullable String obstacle) {
  public static final BaseCode UNCHANGED = new BaseCode(Change.NONE, Map.of(), null);

  public BaseCode plus(BaseCode other) {
    Map<Path, Path> all = new HashMap<>(copies);
    all.putAll(other.copies);
    return new BaseCode(
        change.plus(other.change), Map.copyOf(all), obstacle != null ? obstacle : other.obstacle);
  }

  /** Returns the sentence about the obstacle, or null if there is none. */
  public @Nullable String warning() {
    return obstacle == null
        ? null
        : "nothing was compared with the base, so every result in a changed file or of its tests counts as new. The base cannot be compiled, because "
            + obstacle
            + ".";
  }
}
