package dev.redflag.runtime.doubt;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.shadow.IdentityEntry;
import dev.redflag.runtime.shadow.IdentityTable;
import dev.redflag.runtime.shadow.Sweeper;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.Nullable;

/**
 * The recent calls on one JDK object that are recorded as accesses to its whole state, although
 * they may have touched only a part of it, or nothing.
 */
public final class CoarseCalls extends IdentityEntry {
  /** Stands for a call that names no part. */
  public static final int NO_PART = -1;

  private static final int CAPACITY = 16;
  private static final int WEIGHT = 256;
  private static final Table TABLE = new Table();

  /** The calls of one thread at one site. */
  private static final class Calls {
    final int thread;
    final int site;

    /** A number that changes with the object's structure, as it was before the first call. */
    final int structure;

    /** The parts named so far, one bit per part number modulo 64. */
    long parts;

    int lastPart;

    Calls(int thread, int site, int structure) {
      this.thread = thread;
      this.site = site;
      this.structure = structure;
    }
  }

  /** A ring, guarded by this object's monitor. */
  private final @Nullable Calls[] calls = new Calls[CAPACITY];

  private int next;

  private CoarseCalls(Object owner, int hash) {
    super(owner, hash);
  }

  /** Returns the calls on an object, or null if none was recorded. */
  public static @Nullable CoarseCalls find(Object owner) {
    return TABLE.find(owner);
  }

  /** Records a call before it is made. */
  public static void record(ThreadState t, Object owner, int site, int part, int structure) {
    TABLE.get(owner).add(t.number, site, part, structure);
  }

  private synchronized void add(int thread, int site, int part, int structure) {
    Calls known = at(thread, site);
    if (known == null) {
      known = new Calls(thread, site, structure);
      calls[next++ & (CAPACITY - 1)] = known;
    }
    known.lastPart = part;
    known.parts |= part == NO_PART ? 0 : 1L << part;
  }

  private @Nullable Calls at(int thread, int site) {
    for (Calls known : calls) {
      if (known != null && known.thread == thread && known.site == site) {
        return known;
      }
    }
    return null;
  }

  /**
   * Whether the earlier access of the thread's race is a recorded call, the structure has not
   * changed since, and the current call names none of the parts that the earlier thread named.
   */
  public synchronized boolean mayBeDisjoint(ThreadState t, int site, int structure) {
    Calls earlier = at(Epoch.thread(t.prior.word), Epoch.site(t.prior.word));
    if (earlier == null || earlier.structure != structure) {
      return false;
    }
    if (earlier.lastPart == NO_PART) {
      return t.prior.write;
    }
    Calls current = at(t.number, site);
    return current != null
        && current.lastPart != NO_PART
        && (earlier.parts & (1L << current.lastPart)) == 0;
  }

  @Override
  public long weight() {
    return WEIGHT;
  }

  private static final class Table extends IdentityTable<CoarseCalls> {
    Table() {
      Sweeper.add(this);
    }

    @Override
    protected CoarseCalls create(Object referent, int hash) {
      grew(WEIGHT);
      return new CoarseCalls(referent, hash);
    }
  }
}
