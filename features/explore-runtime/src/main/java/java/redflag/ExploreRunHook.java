package java.redflag;

import dev.redflag.explore.runtime.hook.Takeover;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What launchers call during exploration; see {@link Takeover}. */
@NullMarked
public final class ExploreRunHook {
  private static volatile @Nullable Takeover takeover;

  private ExploreRunHook() {}

  /** Sets the receiver of all calls. */
  public static void install(Takeover receiver) {
    takeover = receiver;
  }

  static Takeover installed() {
    Takeover to = takeover;
    if (to == null) {
      throw new IllegalStateException("no explorer is installed");
    }
    return to;
  }

  /** Replaces the call of {@code Class.forName} by which a launcher loads the main class. */
  public static Class<?> loadMain(String name, boolean initialize, @Nullable ClassLoader loader)
      throws ClassNotFoundException {
    return installed().claimsMainClass(Class.forName(name, false, loader))
        ? ExploreMain.class
        : Class.forName(name, initialize, loader);
  }
}
