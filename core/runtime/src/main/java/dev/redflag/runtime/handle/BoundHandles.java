package dev.redflag.runtime.handle;

import dev.redflag.runtime.shadow.IdentityEntry;
import jdk.internal.vm.annotation.DontInline;

/**
 * The instance fields that the handles at a site were seen to access, in front of {@link
 * HandleTargets}. An answer depends on handle, class and offset alone: the site only tells where to
 * look, so that sites may share a place. Neither handles nor classes are kept alive.
 */
public final class BoundHandles {
  private static final int PLACES = 1 << 12;

  /** Fields kept at one place; further ones are found by their hash each time. */
  private static final int WAYS = 4;

  /**
   * Written and read racily: an entry has final fields and referents, and who does not see a
   * referent yet finds the field anew.
   */
  private static final Bound[] BOUND = new Bound[PLACES * WAYS];

  /** The field that a handle accesses in objects of exactly one class, which is the referent. */
  private static final class Bound extends IdentityEntry {
    final IdentityEntry handle;
    final long offset;
    final HandleTarget field;

    Bound(Object handle, Class<?> of, long offset, HandleTarget field) {
      super(of, 0);
      this.handle = new IdentityEntry(handle, 0) {};
      this.offset = offset;
      this.field = field;
    }
  }

  private BoundHandles() {}

  /**
   * The field of {@code target} that an access is to; null where that is not known here.
   *
   * @param handle not null
   * @param offset that of {@code Unsafe} in bytes, else 0
   */
  public static HandleTarget find(int site, Object handle, Object target, long offset) {
    int first = first(site);
    for (int i = first; target != null && i < first + WAYS; i++) {
      Bound bound = BOUND[i];
      if (bound == null) {
        break;
      }
      if (bound.offset == offset && bound.isFor(target.getClass()) && bound.handle.isFor(handle)) {
        return bound.field;
      }
    }
    return null;
  }

  /** Keeps the instance field that an access was to, if there is room. */
  @DontInline
  public static void keep(int site, Object handle, Object target, long offset, HandleTarget field) {
    int first = first(site);
    for (int i = first; i < first + WAYS; i++) {
      Bound there = BOUND[i];
      if (there == null || there.refersTo(null) || there.handle.refersTo(null)) {
        BOUND[i] = new Bound(handle, target.getClass(), offset, field);
        return;
      }
    }
  }

  private static int first(int site) {
    return (site & PLACES - 1) * WAYS;
  }
}
