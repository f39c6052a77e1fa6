package dev.redflag.runtime.config;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the runtime. They are installed at most once, before any class has read them, so
 * classes copy them into static final fields.
 *
 * @param layout the layout of the detector's shadows
 * @param historySize how many accesses per thread keep their stack traces
 * @param aims the places whose accesses always keep their stack traces
 * @param fieldFilter selects the fields that are checked; all are if it is null
 * @param retireAfter in fast mode, how many executions of a site are checked per thread; otherwise
 *     0
 * @param hotLimits when the rules for hot sites apply; null if they never do
 */
@NullMarked
public record RuntimeConfig(
    ShadowLayout layout,
    int historySize,
    @Nullable Aims aims,
    @Nullable FieldFilter fieldFilter,
    int retireAfter,
    @Nullable HotLimits hotLimits) {
  /** The history size if none is configured. */
  public static final int DEFAULT_HISTORY_SIZE = 128;

  /** The largest history size. */
  public static final int MAX_HISTORY_SIZE = 4096;

  private static volatile @Nullable RuntimeConfig installed;

  /** Returns whether the words of an object's fields are allocated when it is first checked. */
  public boolean lazyFieldWords() {
    return retireAfter > 0 && layout == ShadowLayout.WORDS;
  }

  /**
   * Installs the settings of this JVM.
   *
   * @throws IllegalStateException if settings were already installed or read
   */
  public static synchronized void install(RuntimeConfig config) {
    if (installed != null) {
      throw new IllegalStateException("the runtime's settings are already in use");
    }
    installed = config;
  }

  /** Returns the settings of this JVM. If none were installed, the defaults become final. */
  public static RuntimeConfig get() {
    RuntimeConfig config = installed;
    return config != null ? config : installDefaults();
  }

  private static synchronized RuntimeConfig installDefaults() {
    if (installed == null) {
      installed = new RuntimeConfig(ShadowLayout.WORDS, DEFAULT_HISTORY_SIZE, null, null, 0, null);
    }
    return installed;
  }
}
