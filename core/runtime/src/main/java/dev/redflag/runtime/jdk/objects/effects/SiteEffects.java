package dev.redflag.runtime.jdk.objects.effects;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Stable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the effect of a call through an inline cache per call site. Most sites see one class. */
@NullMarked
public final class SiteEffects {
  private static final int PAGE_BITS = 10;
  private static final int PAGE = 1 << PAGE_BITS;
  private static final int PAGES = (Epoch.MAX_SITE + 1) >>> PAGE_BITS;

  /**
   * The first effect found at each site, by page and index. An element is set once, so the JIT
   * compiler treats it as a constant. A user of the effect must still check the receiver's class.
   */
  @Stable private static final CallEffect[][] FIRST = new CallEffect[PAGES][];

  /** The latest effect other than the first. Threads race to write it, with release stores. */
  private static final CallEffect[][] LAST = new CallEffect[PAGES][];

  private static final CallEffect NOTHING = CallEffect.of(null, 0, StateEffect.NONE);

  private SiteEffects() {}

  /** Returns the first effect that was found at a site, for whichever class. */
  @ForceInline
  public static @Nullable CallEffect first(int site) {
    return at(FIRST, site);
  }

  /** Returns the effect of a call. Inside the runtime, an unresolved call has no effect. */
  public static StateEffect effect(Object receiver, int number, int site) {
    CallEffect known = cached(receiver, number, site);
    return known != null
        ? known.effect()
        : find(Threads.current(), receiver, number, site).effect();
  }

  /** Returns the effect of a call if the site has cached it. */
  public static @Nullable CallEffect cached(Object receiver, int number, int site) {
    Class<?> c = receiver.getClass();
    CallEffect first = first(site);
    if (first != null && first.isOf(c, number)) {
      return first;
    }
    CallEffect last = at(LAST, site);
    return last != null && last.isOf(c, number) ? last : null;
  }

  /** Finds the effect of a call after a cache miss, and caches it at the site. */
  @DontInline
  public static CallEffect find(ThreadState t, Object receiver, int number, int site) {
    Class<?> c = receiver.getClass();
    ClassEffects effects = ClassEffects.of(c);
    boolean exact = (number & StateTable.EXACT) != 0;
    CallEffect known = exact ? null : effects.cachedCall(number);
    if (known != null) {
      return store(site, known);
    }
    if (t.inRuntime) {
      return NOTHING;
    }
    boolean outer = t.enterRuntime();
    try {
      if (!exact) {
        return store(site, effects.call(c, number));
      }
      Class<?> named = ClassHierarchy.namedAt(c, site);
      StateEffect effect = EffectResolver.resolve(c, named, number & ~StateTable.EXACT);
      return store(site, CallEffect.of(effects, number, effect));
    } catch (Throwable error) {
      Faults.caught(error);
      return NOTHING;
    } finally {
      t.inRuntime = outer;
    }
  }

  @ForceInline
  private static @Nullable CallEffect at(CallEffect[][] pages, int site) {
    CallEffect[] page = pages[site >>> PAGE_BITS];
    return page == null ? null : page[site & (PAGE - 1)];
  }

  private static CallEffect store(int site, CallEffect found) {
    CallEffect[] page = page(FIRST, site);
    int i = site & (PAGE - 1);
    // A dependency's call needs the cache of permits, and not the words that the inlined check
    // reads.
    CallEffect first = page[i] == null && HotSites.isEligible(site) ? found.outOfLine() : found;
    if (page[i] != null || !Memory.U.compareAndSetReference(page, offset(i), null, first)) {
      putRelease(page(LAST, site), i, found);
    }
    return found;
  }

  private static CallEffect[] page(CallEffect[][] pages, int site) {
    CallEffect[] page = pages[site >>> PAGE_BITS];
    return page != null ? page : createPage(pages, site >>> PAGE_BITS);
  }

  private static synchronized CallEffect[] createPage(CallEffect[][] pages, int number) {
    if (pages[number] == null) {
      putRelease(pages, number, new CallEffect[PAGE]);
    }
    return pages[number];
  }

  private static void putRelease(Object[] array, int i, Object value) {
    Memory.U.putReferenceRelease(array, offset(i), value);
  }

  private static long offset(int i) {
    return Memory.REFERENCES + ((long) i << Memory.REFERENCE_SHIFT);
  }
}
