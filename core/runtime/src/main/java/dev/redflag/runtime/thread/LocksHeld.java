package dev.redflag.runtime.thread;

import dev.redflag.runtime.sync.SyncObject;
import java.util.HashMap;
import java.util.Map;

/**
 * The locks that a thread holds, with mode and depth. They are in the order taken, unless there
 * were more than {@link #SCANNED} and one was released early. Owned by its thread.
 */
public final class LocksHeld {
  private static final Held[] NONE = {};

  /** The locks that a search compares one by one. The later ones have an index. */
  private static final int SCANNED = 32;

  /** A lock that is held; used again and again. */
  private static final class Held {
    SyncObject lock;
    int site;
    int depth;
    boolean shared;
  }

  /** The first {@link #size} are of locks held; the others are of some given back, or of none. */
  private Held[] held = NONE;

  private Map<SyncObject, Integer> exclusiveIndex;
  private Map<SyncObject, Integer> sharedIndex;

  private int size;
  private int acquisitions;

  /** Notes a lock as taken; returns whether this was the outermost taking in this mode. */
  public boolean taken(SyncObject lock, int site, boolean isShared) {
    int i = find(lock, isShared);
    if (i >= 0) {
      held[i].depth++;
      return false;
    }
    if (size == held.length) {
      grow();
    }
    if (size >= SCANNED) {
      index(isShared).put(lock, size);
    }
    acquisitions++;
    Held h = held[size++];
    if (h.lock != lock) { // a store of a reference costs more than a look
      h.lock = lock;
    }
    h.site = site;
    h.depth = 1;
    h.shared = isShared;
    return true;
  }

  /** Notes a lock as given back; returns whether this was the outermost giving back. */
  public boolean released(SyncObject lock, boolean isShared) {
    int i = find(lock, isShared);
    if (i < 0) {
      return true;
    }
    Held h = held[i];
    if (--h.depth > 0) {
      return false;
    }
    if (size > SCANNED) {
      replaceByLast(i);
    } else if (i < --size) { // not the one taken last
      System.arraycopy(held, i + 1, held, i, size - i);
      held[size] = h;
    }
    return true;
  }

  /** Removes a lock in constant time. An error in a call here loses no lock that is still held. */
  private void replaceByLast(int i) {
    Held removed = held[i];
    Held last = held[size - 1];
    if (i >= SCANNED) {
      index(last.shared).put(last.lock, i);
    }
    held[i] = last;
    held[--size] = removed;
    Held unindexed = i >= SCANNED ? removed : last;
    index(unindexed.shared).remove(unindexed.lock);
  }

  private Map<SyncObject, Integer> index(boolean isShared) {
    if (sharedIndex == null) {
      exclusiveIndex = new HashMap<>();
      sharedIndex = new HashMap<>();
    }
    return isShared ? sharedIndex : exclusiveIndex;
  }

  private int find(SyncObject lock, boolean isShared) {
    Held[] all = held;
    if (size > SCANNED) {
      Integer i = index(isShared).get(lock);
      // An error can have left an index of a lock that is not held.
      if (i != null && i < size && all[i].lock == lock && all[i].shared == isShared) {
        return i;
      }
    }
    for (int i = Math.min(size, SCANNED) - 1; i >= 0; i--) {
      Held h = all[i];
      if (h.lock == lock && h.shared == isShared) {
        return i;
      }
    }
    return -1;
  }

  /** The lock taken last of those held; null where none is held. */
  public SyncObject innermost() {
    return size == 0 ? null : held[size - 1].lock;
  }

  /** Whether a lock is held in this mode. */
  public boolean holds(SyncObject lock, boolean isShared) {
    return find(lock, isShared) >= 0;
  }

  /** As another thread sees it: whether a lock is held, in whatever mode. */
  boolean seemHeld(SyncObject lock) {
    for (Held h : held) {
      if (h.lock == lock && h.depth > 0) {
        return true;
      }
    }
    return false;
  }

  /** Returns the site of the innermost hold of a lock, or 0 if it is not held. */
  public int siteOf(SyncObject lock) {
    int i = Math.max(find(lock, false), find(lock, true));
    return i < 0 ? 0 : site(i);
  }

  /** Returns false if no thread has ever waited on a monitor that is held, and few are held. */
  public boolean anyWasAwaited() {
    for (int i = 0; i < size && i < SCANNED; i++) {
      if (lock(i).wasAwaited) {
        return true;
      }
    }
    return size > SCANNED;
  }

  /** Returns a number that changes whenever the thread takes a lock. Any thread may read it. */
  public int acquisitions() {
    return acquisitions;
  }

  public int size() {
    return size;
  }

  public SyncObject lock(int i) {
    return held[i].lock;
  }

  public int site(int i) {
    return held[i].site;
  }

  public int depth(int i) {
    return held[i].depth;
  }

  public boolean isShared(int i) {
    return held[i].shared;
  }

  private void grow() {
    Held[] longer = new Held[Math.max(4, size << 1)];
    System.arraycopy(held, 0, longer, 0, size);
    for (int i = size; i < longer.length; i++) {
      longer[i] = new Held();
    }
    held = longer;
  }
}
