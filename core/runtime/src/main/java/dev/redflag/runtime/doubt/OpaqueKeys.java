package dev.redflag.runtime.doubt;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.shadow.IdentityEntry;
import dev.redflag.runtime.shadow.IdentityTable;
import dev.redflag.runtime.shadow.Sweeper;
import dev.redflag.runtime.thread.ThreadState;
import java.lang.ref.SoftReference;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.Nullable;

/**
 * The keys of the recent accesses to the one location that a map has for all values whose keys only
 * the program's code can compare. A race there is proved only if the two keys look alike.
 */
public final class OpaqueKeys extends IdentityEntry {
  private static final String DOUBT =
      "Redflag treats all values of this map as one location, because only the program can compare"
          + " their keys, and the two accesses seem to use different keys.";

  private static final int CAPACITY = 8;
  private static final int WEIGHT = 512;
  private static final Table TABLE = new Table();

  /** The reference is soft because a key may lead back to its map, which must stay collectable. */
  private record Use(int thread, int site, SoftReference<Object> key) {}

  /** At most one per thread and site. Guarded by this object's monitor. */
  private final @Nullable Use[] uses = new Use[CAPACITY];

  private int next;

  private OpaqueKeys(Object map, int hash) {
    super(map, hash);
  }

  /** Records the key of an access that the detector is about to record. */
  @DontInline
  public static void record(ThreadState t, Object map, int site, Object key) {
    TABLE.get(map).add(new Use(t.number, site, new SoftReference<>(key)));
  }

  /** Returns the doubt about the race that an access under a key has just found, or null. */
  public static @Nullable String doubt(ThreadState t, Object map, Object key) {
    Use earlier = TABLE.get(map).find(Epoch.thread(t.prior.word), Epoch.site(t.prior.word));
    if (earlier == null) {
      return null; // that access went through all values
    }
    boolean before = t.enterRuntime();
    try {
      return Likeness.lookAlike(earlier.key.get(), key) ? null : DOUBT;
    } finally {
      t.inRuntime = before;
    }
  }

  private synchronized void add(Use use) {
    int known = indexOf(use.thread, use.site);
    uses[known >= 0 ? known : next++ & (CAPACITY - 1)] = use;
  }

  private synchronized @Nullable Use find(int thread, int site) {
    int known = indexOf(thread, site);
    return known < 0 ? null : uses[known];
  }

  private int indexOf(int thread, int site) {
    for (int i = 0; i < CAPACITY; i++) {
      Use use = uses[i];
      if (use != null && use.thread == thread && use.site == site) {
        return i;
      }
    }
    return -1;
  }

  @Override
  public long weight() {
    return WEIGHT;
  }

  private static final class Table extends IdentityTable<OpaqueKeys> {
    Table() {
      Sweeper.add(this);
    }

    @Override
    protected OpaqueKeys create(Object referent, int hash) {
      grew(WEIGHT);
      return new OpaqueKeys(referent, hash);
    }
  }
}
