package dev.redflag.runtime.site;

import dev.redflag.runtime.clock.Epoch;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The table of all sites of this JVM, by id. Id 0 means no site.
 *
 * <p>The ids of an unloaded class are reused, the oldest first, but only when {@value #QUARANTINE}
 * others are waiting. Shadow words and histories may name a site for a while after its code is
 * gone.
 */
@NullMarked
public final class Sites {
  private static final int QUARANTINE = 1 << 16;

  static final int PAGE_BITS = 10;

  static final int PAGE = 1 << PAGE_BITS;

  static final int INDEX_MASK = PAGE - 1;

  static final int PAGES = (Epoch.MAX_SITE + 1) >>> PAGE_BITS;

  /** A page is allocated when its first site is registered. */
  private static final Site[][] SITES = new Site[PAGES][];

  /** How often each id was reused. Written before the site. */
  private static final int[][] REUSES = new int[PAGES][];

  private static int siteCount = 1;

  /** The free ids, as a ring of {@code freeCount} entries that starts at {@code freeFirst}. */
  private static int[] freeIds = new int[64];

  private static int freeFirst;

  private static int freeCount;

  private static int dropped;

  private static int recycled;

  static {
    SITES[0] = new Site[PAGE];
    REUSES[0] = new int[PAGE];
  }

  private Sites() {}

  static int page(int number) {
    return number >>> PAGE_BITS;
  }

  static int index(int number) {
    return number & INDEX_MASK;
  }

  /** Registers a site. Returns its id, or 0 if none is left; the site is then not checked. */
  public static int register(Site site) {
    ClassRecords.dropUnloaded();
    int[] tags = ExcusedSites.tagsOf(site);
    synchronized (Sites.class) {
      int number = add(site);
      if (number != 0) {
        ExcusedSites.set(number, tags);
      }
      if (number != 0 && site.owner() != null) {
        site.owner().add(number);
      }
      return number;
    }
  }

  private static int add(Site site) {
    int number;
    if (freeCount > QUARANTINE || (freeCount > 0 && siteCount > Epoch.MAX_SITE)) {
      number = recycle();
    } else if (siteCount <= Epoch.MAX_SITE) {
      if (index(siteCount) == 0) {
        SITES[page(siteCount)] = new Site[PAGE];
        REUSES[page(siteCount)] = new int[PAGE];
        SiteBindings.addPage(page(siteCount));
        SiteHeat.addPage(page(siteCount));
      }
      number = siteCount++;
    } else {
      dropped++;
      return 0;
    }
    SITES[page(number)][index(number)] = site;
    SiteHeat.reset(number, site.owner());
    return number;
  }

  /**
   * Returns the second site of a {@code MethodHandle} call, at which its atomic accesses are
   * recorded. Returns the site itself for any other call, or if no id is left.
   */
  public static int atomic(int number) {
    int known = AtomicSites.of(number);
    return known != 0 ? known : addAtomic(number);
  }

  private static synchronized int addAtomic(int number) {
    Site site = site(number);
    if (site == null || !"java.lang.invoke.MethodHandle".equals(site.fieldOwner())) {
      return number;
    }
    int known = AtomicSites.of(number);
    if (known != 0) {
      return known;
    }
    int made = add(site.ofAtomicHandle());
    if (made == 0) {
      return number;
    }
    AtomicSites.add(number, made);
    return made;
  }

  /** Frees the ids of an unloaded class. */
  static synchronized void free(ClassRecord record) {
    for (int i = 0; i < record.siteCount(); i++) {
      int number = record.site(i);
      int atomic = AtomicSites.of(number);
      if (atomic != 0) {
        AtomicSites.remove(number);
        free(atomic);
      }
      free(number);
    }
  }

  private static void free(int number) {
    SITES[page(number)][index(number)] = SITES[page(number)][index(number)].ofGoneLoader();
    SiteBindings.clear(number);
    ExcusedSites.set(number);
    if (freeCount == freeIds.length) {
      int[] longer = new int[freeCount << 1];
      for (int i = 0; i < freeCount; i++) {
        longer[i] = freeIds[(freeFirst + i) & (freeIds.length - 1)];
      }
      freeIds = longer;
      freeFirst = 0;
    }
    freeIds[(freeFirst + freeCount) & (freeIds.length - 1)] = number;
    freeCount++;
  }

  private static int recycle() {
    int number = freeIds[freeFirst];
    freeFirst = (freeFirst + 1) & (freeIds.length - 1);
    freeCount--;
    recycled++;
    REUSES[page(number)][index(number)]++;
    SiteBindings.reuse(number);

    return number;
  }

  /** Returns the site with that id, if one was registered. */
  public static @Nullable Site site(int number) {
    Site[] page = number > 0 && number <= Epoch.MAX_SITE ? SITES[page(number)] : null;
    return page == null ? null : page[index(number)];
  }

  /** Returns the ids of a class's sites, in the order of their registration. */
  public static synchronized int[] sitesOf(ClassRecord record) {
    int[] numbers = new int[record.siteCount()];
    for (int i = 0; i < numbers.length; i++) {
      numbers[i] = record.site(i);
    }
    return numbers;
  }

  /** Returns the source file of a class that has a site. This is a linear search. */
  public static synchronized @Nullable String fileOf(String className) {
    for (int number = 1; number < siteCount; number++) {
      Site site = SITES[page(number)][index(number)];
      if (site != null && site.className().equals(className)) {
        return site.file();
      }
    }
    return null;
  }

  /** Returns the number of sites that got no id. */
  public static synchronized int dropped() {
    return dropped;
  }

  /** Returns how many ids were reused in total. */
  public static synchronized int recycled() {
    return recycled;
  }

  /**
   * Returns how often an id was reused. Data that is cached by site id is valid only while this
   * value is unchanged.
   */
  public static int reuses(int number) {
    int[] page = number > 0 && number <= Epoch.MAX_SITE ? REUSES[page(number)] : null;
    return page == null ? 0 : page[index(number)];
  }

  /** Returns the number of ids that were handed out. */
  public static int count() {
    return siteCount - 1;
  }
}
