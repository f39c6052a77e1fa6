package dev.redflag.runtime.hook;

import dev.redflag.runtime.detector.AllocationListener;
import dev.redflag.runtime.race.Faults;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code AllocationSiteHook}: it notifies the listener and keeps errors from the
 * program.
 */
@NullMarked
public final class AllocationSiteHooks {
  private static volatile @Nullable AllocationListener listener;

  private AllocationSiteHooks() {}

  /** Sets the receiver of all events. */
  public static void install(AllocationListener receiver) {
    listener = receiver;
  }

  /** Runs after an instruction that creates an array with this many dimensions. */
  public static void arrayCreated(Object array, int dimensions, String site, int selectors) {
    AllocationListener to = listener;
    try {
      if (to != null) {
        to.arrayCreated(array, site, selectors);
      }
      if (dimensions > 1) {
        for (Object inner : (Object[]) array) {
          arrayCreated(inner, dimensions - 1, site, selectors);
        }
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  /** Runs before the constructor call of a {@code new} expression. */
  public static void constructing(String className, String site, int selectors) {
    AllocationListener to = listener;
    try {
      if (to != null) {
        to.constructing(className, site, selectors);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  /** Runs in each constructor, as soon as {@code this} may be used. */
  public static void initialized(Object object) {
    AllocationListener to = listener;
    try {
      if (to != null) {
        to.initialized(object);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }
}
