package dev.redflag.runtime.site;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.shadow.TableShadow;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Stable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The binding of each site, in the form that hooks read without a lock.
 *
 * <p>A site's slot is {@link Slot#UNBOUND} until its first execution binds it, and constant from
 * then on. A thread that does not see the slot yet just binds the site again. The tables are
 * stable, so the JIT compiler folds the entry of a bound site into a constant. An id is reused only
 * after its code, including compiled code, is gone.
 */
@NullMarked
public final class SiteBindings {
  /** The result of {@link #usedClass} if no class initializer can order the access. */
  public static final int NO_CLASS = -1;

  @Stable private static final long[][] SLOTS = new long[Sites.PAGES][];

  @Stable private static final @Nullable TableShadow[][] STATICS = new TableShadow[Sites.PAGES][];

  @Stable private static final long[][] SIDES = new long[Sites.PAGES][];

  @Stable private static final long[][] SYNCS = new long[Sites.PAGES][];

  @Stable private static final int[][] USED_CLASSES = new int[Sites.PAGES][];

  /** Written with release stores. */
  @Stable private static final @Nullable Binding[][] BINDINGS = new Binding[Sites.PAGES][];

  static {
    addPage(0);
    SLOTS[0][0] = Slot.UNTRACKED; // a site that got no id is not checked
  }

  private SiteBindings() {}

  /**
   * Returns the slot of a site's field, which is {@link Slot#UNBOUND} before its first execution.
   */
  @ForceInline
  public static long slot(int site) {
    return SLOTS[site >>> Sites.PAGE_BITS][site & Sites.INDEX_MASK];
  }

  /** Returns the position of the read word in a site's objects, or 0 if that is not known. */
  @ForceInline
  public static long readOffset(int site) {
    long slot = slot(site);
    return slot > 0 ? Slot.readOffset(slot) : 0;
  }

  /** Returns the shadow of a static field, if the site is bound to one. */
  @ForceInline
  public static @Nullable TableShadow statics(int site) {
    return STATICS[site >>> Sites.PAGE_BITS][site & Sites.INDEX_MASK];
  }

  /**
   * Returns the id of the class that a static access uses, {@link #NO_CLASS}, or 0 if the site is
   * not bound.
   */
  @ForceInline
  public static int usedClass(int site) {
    return USED_CLASSES[site >>> Sites.PAGE_BITS][site & Sites.INDEX_MASK];
  }

  /**
   * Returns the offset of the injected sync object of a volatile field; not positive if there is
   * none.
   */
  @ForceInline
  public static long syncOffset(int site) {
    return SYNCS[site >>> Sites.PAGE_BITS][site & Sites.INDEX_MASK];
  }

  /** Returns the binding of a site, if this thread can see it. The JIT compiler folds it. */
  @ForceInline
  public static @Nullable Binding bound(int site) {
    return BINDINGS[site >>> Sites.PAGE_BITS][site & Sites.INDEX_MASK];
  }

  /**
   * Returns the offset at which the objects that a bound site accesses keep their read sets.
   *
   * <p>The caller has seen the site's slot, but with a plain load. A processor with weak memory
   * ordering, or the JIT compiler, may load the offset before that, while it is still 0.
   */
  @ForceInline
  public static long sideOffset(int site) {
    long offset = SIDES[site >>> Sites.PAGE_BITS][site & Sites.INDEX_MASK];
    return offset != 0 ? offset : publishedSideOffset(site);
  }

  @DontInline
  private static synchronized long publishedSideOffset(int site) {
    return SIDES[site >>> Sites.PAGE_BITS][site & Sites.INDEX_MASK];
  }

  /**
   * Returns the binding of a site without a target object, or null if its class cannot be found
   * now.
   */
  public static @Nullable Binding binding(int site) {
    return binding(site, null);
  }

  /**
   * Returns the binding of a site, and binds it if necessary.
   *
   * @param target the object whose field is accessed
   * @return null if there is no such site, or its class cannot be found now
   */
  public static @Nullable Binding binding(int site, @Nullable Object target) {
    Binding b =
        (Binding) Memory.U.getReferenceAcquire(BINDINGS[site >>> Sites.PAGE_BITS], offset(site));
    return b != null ? b : bind(site, target);
  }

  /** Returns the binding of a field that is accessed by reflection or through a handle. */
  public static Binding binding(java.lang.reflect.Field field) {
    return FieldResolver.resolve(field);
  }

  private static long offset(int site) {
    return Memory.REFERENCES + ((long) (site & Sites.INDEX_MASK) << Memory.REFERENCE_SHIFT);
  }

  @DontInline
  private static @Nullable Binding bind(int number, @Nullable Object target) {
    Site site = Sites.site(number);
    if (site == null || site.field() == null || site.owner() == null) {
      return null;
    }
    // Resolution may call a class loader, which is the program's code, so no monitor is held.
    Binding resolved = FieldResolver.resolve(site, target);
    return resolved == null ? null : publish(number, resolved);
  }

  private static synchronized Binding publish(int number, Binding binding) {
    int page = Sites.page(number);
    int i = Sites.index(number);
    Binding earlier = BINDINGS[page][i];
    if (earlier != null) {
      return earlier;
    }
    STATICS[page][i] = binding.statics;
    SIDES[page][i] = binding.sideOffset;
    SYNCS[page][i] = binding.syncOffset;
    ClassRecord declaring = binding.declaring;
    USED_CLASSES[page][i] =
        declaring != null && declaring.needsInitialization() ? declaring.number : NO_CLASS;
    Memory.U.putReferenceRelease(BINDINGS[page], offset(number), binding);
    Memory.U.storeFence(); // a thread that sees the slot also sees the entries above
    SLOTS[page][i] = binding.slot;
    return binding;
  }

  static synchronized void addPage(int page) {
    STATICS[page] = new TableShadow[Sites.PAGE];
    SYNCS[page] = new long[Sites.PAGE];
    SIDES[page] = new long[Sites.PAGE];
    USED_CLASSES[page] = new int[Sites.PAGE];
    BINDINGS[page] = new Binding[Sites.PAGE];
    SLOTS[page] = new long[Sites.PAGE];
  }

  /** Releases the binding of a site whose class was unloaded. */
  static synchronized void clear(int site) {
    BINDINGS[site >>> Sites.PAGE_BITS][site & Sites.INDEX_MASK] = null;
    STATICS[site >>> Sites.PAGE_BITS][site & Sites.INDEX_MASK] = null;
    USED_CLASSES[site >>> Sites.PAGE_BITS][site & Sites.INDEX_MASK] = 0;
    SYNCS[site >>> Sites.PAGE_BITS][site & Sites.INDEX_MASK] = 0;
    SIDES[site >>> Sites.PAGE_BITS][site & Sites.INDEX_MASK] = 0;
    SLOTS[site >>> Sites.PAGE_BITS][site & Sites.INDEX_MASK] = Slot.UNTRACKED;
  }

  /** Prepares a cleared id for a new site. */
  static synchronized void reuse(int site) {
    SLOTS[site >>> Sites.PAGE_BITS][site & Sites.INDEX_MASK] = Slot.UNBOUND;
  }
}
