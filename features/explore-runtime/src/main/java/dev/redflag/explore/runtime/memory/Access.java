package dev.redflag.explore.runtime.memory;

import dev.redflag.explore.runtime.model.Point;

/**
 * One access of a thread to a variable.
 *
 * @param thread the id of the thread
 * @param mode the bits of {@link AccessModes}, and {@link #VOLATILE}
 */
public record Access(String thread, Point point, int mode) {
  /** The bit of an access that takes part in the total order of volatile accesses. */
  public static final int VOLATILE = 128;

  /** Returns true if the mode has this bit. */
  public boolean has(int bit) {
    return (mode & bit) != 0;
  }
}
