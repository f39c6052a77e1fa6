package dev.redflag.runtime.site;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Finds sites by the member that they access, so that a finding does not cost a scan of all sites.
 * An index is built on first use. Callers have the hooks off.
 */
@NullMarked
public final class SiteIndex {
  /** Finds sites by the name of their field or method. */
  public static final SiteIndex BY_NAME = new SiteIndex(true);

  /** Finds sites by the descriptor of their field or method. */
  public static final SiteIndex BY_DESCRIPTOR = new SiteIndex(false);

  private final boolean byName;

  /** The last site of each key. All mutable state is guarded by this object. */
  private final Map<String, Integer> last = new HashMap<>();

  /** For each site, the previous one with its key, or 0. */
  private int[] previous = new int[Sites.PAGE];

  private int indexed;
  private int recycled;

  private SiteIndex(boolean byName) {
    this.byName = byName;
  }

  /** Returns the ids of the sites with a key, the highest first. */
  public synchronized List<Integer> ids(String key) {
    update();
    List<Integer> ids = new ArrayList<>();
    for (int id = last.getOrDefault(key, 0); id != 0; id = previous[id]) {
      ids.add(id);
    }
    return ids;
  }

  /** Returns the sites with a key, the one with the highest id first. */
  public List<Site> sites(String key) {
    List<Site> sites = new ArrayList<>();
    for (int id : ids(key)) {
      Site site = Sites.site(id);
      if (site != null) {
        sites.add(site);
      }
    }
    return sites;
  }

  private void update() {
    int recycledNow = Sites.recycled();
    if (recycled != recycledNow) { // Some ids now stand for other sites.
      recycled = recycledNow;
      last.clear();
      indexed = 0;
    }
    for (Site site = Sites.site(indexed + 1); site != null; site = Sites.site(indexed + 1)) {
      if (indexed + 1 == previous.length) {
        previous = Arrays.copyOf(previous, 2 * previous.length);
      }
      String key = byName ? site.field() : site.descriptor();
      Integer before = key == null ? null : last.put(key, indexed + 1);
      previous[++indexed] = before == null ? 0 : before;
    }
  }
}
