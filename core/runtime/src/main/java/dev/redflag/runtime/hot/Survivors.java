package dev.redflag.runtime.hot;

import dev.redflag.runtime.shadow.IdentityEntry;
import java.lang.ref.WeakReference;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.Nullable;

/**
 * Finds the sites whose objects would outlive their cells, and makes them use table entries. It
 * samples the first object of each block. A sample has survived if it is still in its cells after a
 * collection that began when it was no longer young.
 */
final class Survivors {
  /** Accessed without a lock. A lost update only loses a sample. */
  private static final @Nullable Sample[] SAMPLES = new Sample[CellRing.YOUTH / CellRing.BLOCK];

  private static final class Sample extends IdentityEntry {
    final long number;
    final int site;

    /**
     * An object of the same age as the sample, which is dropped at the end of the youth. A
     * collection that does not find it dead says nothing about the sample either.
     */
    @Nullable Object control = new Object();

    final WeakReference<@Nullable Object> toControl = new WeakReference<>(control);

    Sample(Object object, long number, int site) {
      super(object, 0);
      this.number = number;
      this.site = site;
    }
  }

  private Survivors() {}

  /** Notes that a site has given an object cells. */
  @ForceInline
  static void onCreate(Object object, long number, int site) {
    if (number % CellRing.BLOCK == 0) {
      sample(object, number, site);
    }
  }

  /** The blocks of one youth have different slots, so an earlier sample here is no longer young. */
  @DontInline
  private static void sample(Object object, long number, int site) {
    int slot = (int) (number / CellRing.BLOCK % SAMPLES.length);
    Sample earlier = SAMPLES[slot];
    if (earlier == null || tryConclude(earlier)) {
      SAMPLES[slot] = new Sample(object, number, site);
    }
  }

  /** Returns false if only a further collection can show whether a sample survives. */
  private static boolean tryConclude(Sample sample) {
    boolean hasCollected = sample.toControl.refersTo(null);
    boolean needsCells =
        !sample.refersTo(null) && (CellRing.findKey(sample.number) & CellRing.MOVED) == 0;
    if (needsCells && !hasCollected) {
      sample.control = null;
      return false;
    }
    HotSites.countSample(sample.site, needsCells);
    return true;
  }
}
