package dev.redflag.api;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * Suspends or disables the detector {@code multirace} from within a program. The methods do nothing
 * under another detector or without the agent.
 *
 * <p>The narrowest setting applies: that of the object, else that of the thread, else the global
 * one. The methods use reflection, so keep them out of hot code.
 *
 * @since 0.2.0
 */
@NullMarked
public final class Detection {
  private static final String PACKAGE = "dev.redflag.detectors.multirace.";

  /** How accesses are checked. */
  public enum Mode {
    /** Accesses are checked as usual. */
    ON,
    /** Every access is checked, and races are reported with a low rank. */
    SUSPENDED,
    /** Accesses are neither checked nor remembered. */
    DISABLED,
    /** Removes the setting, so that the next wider one applies. */
    DEFAULT
  }

  private Detection() {}

  /**
   * Sets how the accesses of all threads are checked.
   *
   * @param mode the new mode
   */
  public static void everywhere(Mode mode) {
    set("everywhere", mode);
  }

  /**
   * Sets how the accesses of the calling thread are checked.
   *
   * @param mode the new mode
   */
  public static void inThisThread(Mode mode) {
    set("inThisThread", mode);
  }

  /**
   * Sets how the accesses of the calling thread to one object or array are checked.
   *
   * @param object the object or array
   * @param mode the new mode
   */
  public static void of(Object object, Mode mode) {
    set("of", mode, object);
  }

  private static void set(String method, Mode mode, Object... subject) {
    Objects.requireNonNull(mode, "mode");
    try {
      Class<?> modes = Class.forName(PACKAGE + "Mode", true, null);
      Object[] arguments = Arrays.copyOf(subject, subject.length + 1);
      arguments[subject.length] =
          mode == Mode.DEFAULT ? null : modes.getField(mode.name()).get(null);
      for (Method target : Class.forName(PACKAGE + "Detection", true, null).getMethods()) {
        if (target.getName().equals(method)) {
          target.invoke(null, arguments);
        }
      }
    } catch (ReflectiveOperationException | LinkageError withoutAgent) {
      // There is no detector to configure.
    }
  }
}
