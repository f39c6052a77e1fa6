package java.redflag;

import dev.redflag.production.runtime.escape.Escape;
import dev.redflag.production.runtime.escape.MarkCache;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Hidden;
import jdk.internal.vm.annotation.Stable;

/**
 * The one class that woven code calls in the mode that looks which objects other threads can get
 * at; in its package for the same reason as {@link Hook}. Its hooks never throw.
 */
public final class EscapeHook {
  private static final byte[] SITES = Escape.sites();

  /** Constant to the compiler once it is not 0, so that it sees the access to the mark as one. */
  @Stable private static final long[] PLACES = Escape.places();

  private EscapeHook() {}

  /** Before an access to a field of an object, at a site of a single class. */
  @Hidden
  @ForceInline
  public static void look(Object base, int site) {
    long place = PLACES[site];
    if (place > 0) {
      if (Escape.isSharedBy(base, place) && SITES[site] == 0) {
        Escape.met(site);
      }
    } else if (SITES[site] == 0 && Escape.isSharedAt(base, site)) {
      Escape.met(site);
    }
  }

  /** Before an access to a field of an object, at a site that several classes of a name have. */
  @Hidden
  @ForceInline
  public static void access(Object base, int site) {
    if (SITES[site] == 0 && Escape.isShared(base)) {
      Escape.met(site);
    }
  }

  /** After an access to a field of an object, the mark of which tells whether it is local. */
  @Hidden
  @ForceInline
  public static void met(boolean local, int site) {
    if ((!local || Escape.isEverythingShared()) && SITES[site] == 0) {
      Escape.met(site);
    }
  }

  /** Whether a new object is local, by what is known of its class. */
  @Hidden
  @ForceInline
  public static boolean born(Object self, int slot) {
    return MarkCache.isTracked(self, slot);
  }

  /** Before an access to what is always shared: a static field, an array element. */
  @Hidden
  @ForceInline
  public static void reached(int site) {
    if (SITES[site] == 0) {
      Escape.met(site);
    }
  }

  /** Before an access to an object or a static field (null), if contended sites are wanted. */
  @Hidden
  public static void touched(Object base, int site) {
    Escape.touched(base, site);
  }

  /** Before an access that is counted, by its number. */
  @Hidden
  @ForceInline
  public static void counted(int kind) {
    Escape.counted(kind);
  }

  /** Before a reference goes where other threads may find it. */
  @Hidden
  @ForceInline
  public static void publish(Object o, int slot) {
    if (o != null && MarkCache.isLocal(o, slot)) {
      Escape.publish(o);
    }
  }

  /** Before a reference is stored into a field of an object. */
  @Hidden
  @ForceInline
  public static void store(Object holder, Object o, int slot) {
    if (o != null
        && (holder == null || !MarkCache.isLocal(holder, slot) || Escape.isEverythingShared())) {
      publish(o, slot + 1);
    }
  }

  /** After the call of the superclass's constructor, where fields were written before it. */
  @Hidden
  public static void constructed(Object self) {
    Escape.constructed(self);
  }
}
