package dev.redflag.predict.runtime.deadlock;

import dev.redflag.predict.runtime.race.HardOrder;
import dev.redflag.runtime.sync.SyncObject;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The locks of one thread, and its recent dependencies. Owned by its thread. */
@NullMarked
public final class LockingThread {
  private static final int CACHED = 64;

  final HardOrder hardOrder;

  // The locks held, outermost first. Parallel arrays keep an acquire free of allocation.
  private @Nullable LockNode[] locks = new LockNode[2];
  private boolean[] shared = new boolean[2];
  private int[] sites = new int[2];
  private int size;

  private @Nullable Dependency[] recent = new Dependency[0];

  /** Recent dependencies by their sites alone. They lend their stack traces to new ones. */
  private @Nullable Dependency[] bySites = recent;

  public LockingThread(HardOrder hardOrder) {
    this.hardOrder = hardOrder;
  }

  /** Returns whether the thread holds any lock. */
  public boolean holdsAny() {
    return size > 0;
  }

  /** Records that the thread has taken a lock. */
  public void add(LockNode lock, boolean isShared, int site) {
    if (size == locks.length) {
      locks = Arrays.copyOf(locks, 2 * size);
      shared = Arrays.copyOf(shared, 2 * size);
      sites = Arrays.copyOf(sites, 2 * size);
    }
    locks[size] = lock;
    shared[size] = isShared;
    sites[size++] = site;
  }

  /** Records that the thread releases a lock. */
  public void remove(SyncObject sync, boolean isShared) {
    for (int i = size - 1; i >= 0; i--) {
      LockNode lock = locks[i];
      if (lock != null && lock.sync == sync && shared[i] == isShared) {
        size--;
        for (int k = i; k < size; k++) {
          locks[k] = locks[k + 1];
          shared[k] = shared[k + 1];
          sites[k] = sites[k + 1];
        }
        locks[size] = null;
        return;
      }
    }
  }

  /** Returns where the thread took a lock that it holds, or 0. Other threads get an estimate. */
  public int siteOf(SyncObject sync) {
    @Nullable LockNode[] held = locks;
    int[] at = sites;
    for (int i = 0; i < Math.min(held.length, at.length); i++) {
      LockNode lock = held[i];
      if (lock != null && lock.sync == sync) {
        return at[i];
      }
    }
    return 0;
  }

  boolean holds(LockNode lock) {
    for (int i = 0; i < size; i++) {
      if (locks[i] == lock) {
        return true;
      }
    }
    return false;
  }

  /** Returns a hash of the sites of the held locks and of a request. */
  int hashSites(int site) {
    int hash = site;
    for (int i = 0; i < size; i++) {
      hash = (31 * hash) + sites[i];
    }
    return hash;
  }

  Hold[] holds() {
    Hold[] holds = new Hold[size];
    for (int i = 0; i < size; i++) {
      LockNode lock = locks[i];
      if (lock == null) {
        throw new IllegalStateException("a held lock is missing");
      }
      holds[i] = new Hold(lock, shared[i], sites[i]);
    }
    return holds;
  }

  /** Returns whether a dependency describes this thread's request in its present state. */
  boolean matches(Dependency dependency, LockNode lock, boolean isShared, int site) {
    if (dependency.thread != hardOrder
        || dependency.held.length != size
        || !dependency.wanted.is(lock, isShared, site)) {
      return false;
    }
    for (int i = 0; i < size; i++) {
      LockNode held = locks[i];
      if (held == null || !dependency.held[i].is(held, shared[i], sites[i])) {
        return false;
      }
    }
    return true;
  }

  @Nullable Dependency findRecent(LockNode lock, boolean isShared, int site) {
    Dependency cached = recent.length == 0 ? null : recent[slot(lock, site)];
    return (cached != null && matches(cached, lock, isShared, site)) ? cached : null;
  }

  /** Returns a recent dependency whose locks were taken at the same sites as this one's. */
  @Nullable Dependency findSimilar(Dependency dependency) {
    Dependency cached = bySites.length == 0 ? null : bySites[dependency.siteHash & (CACHED - 1)];
    return (cached != null && cached.siteHash == dependency.siteHash) ? cached : null;
  }

  void remember(Dependency dependency) {
    if (recent.length == 0) {
      recent = new Dependency[CACHED];
      bySites = new Dependency[CACHED];
    }
    recent[slot(dependency.wanted.lock(), dependency.wanted.site())] = dependency;
    bySites[dependency.siteHash & (CACHED - 1)] = dependency;
  }

  private int slot(LockNode lock, int site) {
    LockNode innermost = locks[size - 1];
    return (lock.hash + (31 * site) + (innermost == null ? 0 : 7 * innermost.hash)) & (CACHED - 1);
  }
}
