package java.redflag;

import dev.redflag.runtime.hook.AllocationSiteHooks;
import jdk.internal.vm.annotation.Hidden;
import org.jspecify.annotations.NullMarked;

/** The entry points for the code that is inserted if the detector needs allocation sites. */
@NullMarked
public final class AllocationSiteHook {
  private AllocationSiteHook() {}

  /** Runs after an instruction that creates an array with this many dimensions. */
  @Hidden
  public static void arrayCreated(Object array, int dimensions, String site, int selectors) {
    AllocationSiteHooks.arrayCreated(array, dimensions, site, selectors);
  }

  /** Runs before the constructor call of a {@code new} expression. */
  @Hidden
  public static void constructing(String className, String site, int selectors) {
    AllocationSiteHooks.constructing(className, site, selectors);
  }

  /** Runs in each constructor, as soon as {@code this} may be used. */
  @Hidden
  public static void initialized(Object object) {
    AllocationSiteHooks.initialized(object);
  }
}
