package dev.redflag.runtime.shadow;

import dev.redflag.runtime.memory.Memory;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ReservedStackAccess;

/**
 * A weak table from objects, by identity, to their metadata.
 *
 * <p><b>Goals.</b> A lookup takes no lock and allocates nothing; no referent is kept alive; an
 * entry goes when its referent goes. No reference queue: polling one takes locks that the program's
 * own JDK code is observed to take.
 *
 * <p><b>Representation.</b> Segments by hash, each with its {@link IdentityEntries}. Where these
 * are full they are built anew from those that live, with the room that they need, and the old ones
 * stay for those who still read them.
 *
 * <p><b>Common case.</b> {@link #find}: the hash of the object, one or two probes.
 *
 * <p><b>A soft table</b> holds its entries by soft references alone once they weigh something:
 * where the JVM would have to tell the program that memory ran out, it takes them first, all that
 * no thread has at hand. The table then starts anew. {@link #stay}, called after each collection,
 * makes them look used, so that they are not taken before.
 *
 * <p><b>Rare cases.</b> Dead entries are dropped when their segment is built anew, and by {@link
 * #sweep}, which an insertion calls when enough was added since the last sweep and a collection
 * came between, and the {@link Sweeper} now and then.
 *
 * <p><b>Memory ordering.</b> A segment's entries are published by a volatile write. A reader on
 * replaced ones misses only what was put after the replacement, that is, nothing that happened
 * before its lookup began.
 *
 * <p><b>Progress.</b> Readers are wait-free. Writers of one segment exclude each other by a short
 * lock, for one insertion or one rebuilding.
 *
 * @param <E> the kind of entry
 */
public abstract class IdentityTable<E extends IdentityEntry> extends Sweepable {
  private static final int SEGMENT_BITS = 4;

  /** Weight that may be added before the first sweep: little where the heap is small. */
  private static final long MIN_SWEEP_WEIGHT =
      Math.min(64 << 20, Runtime.getRuntime().maxMemory() >> 4);

  /** Weight below which the JVM does not take the entries of a soft table. */
  private static final long LIGHT = Runtime.getRuntime().maxMemory() >> 5;

  private static final long REFERENT = Memory.offset(Reference.class, "referent");

  private final Segment[] segments = new Segment[1 << SEGMENT_BITS];

  private final CollectionWatch sinceSweep = new CollectionWatch();

  /** Weight added since the last sweep; updated without a lock, a lost update does not matter. */
  private volatile long added;

  /** Weight that the last sweep found. */
  private volatile long swept;

  private final boolean isSoft;

  /** Whether the entries are held: those of a soft table as long as they weigh little. */
  private volatile boolean held = true;

  /** Weight at which the next sweep is due. */
  private volatile long sweepAt = MIN_SWEEP_WEIGHT;

  @SuppressWarnings("unused") // through SWEEPING
  private volatile int sweeping;

  private static final long SWEEPING = Memory.offset(IdentityTable.class, "sweeping");

  /** A part of the table; its entries are replaced and filled under its lock. */
  private static final class Segment {
    private final IdentityTable<?> table;

    static final long LOCK = Memory.offset(Segment.class, "lock");

    /** Null where the table does not hold its entries. */
    private volatile IdentityEntries entries;

    /** Null in a table that is not soft. */
    private volatile SoftReference<IdentityEntries> soft;

    @SuppressWarnings("unused") // through LOCK
    volatile int lock;

    Segment(IdentityTable<?> table) {
      this.table = table;
      replace(new IdentityEntries(0));
    }

    /** The entries; null where they were taken. */
    IdentityEntries entries() {
      IdentityEntries there = entries;
      return there != null ? there : (IdentityEntries) Memory.U.getReference(soft, REFERENT);
    }

    void replace(IdentityEntries by) {
      if (table.isSoft) {
        soft = new SoftReference<>(by);
      }
      keep(by);
    }

    /** Holds the entries, unless the table has just let them go. */
    void keep(IdentityEntries kept) {
      entries = kept;
      if (!table.held) {
        entries = null;
      }
    }
  }

  protected IdentityTable() {
    this(false);
  }

  protected IdentityTable(boolean soft) {
    isSoft = soft;
    for (int i = 0; i < segments.length; i++) {
      segments[i] = new Segment(this);
    }
  }

  /** Whether the JVM may take the entries where memory runs out. */
  protected final boolean isSoft() {
    return isSoft;
  }

  /** What stands for the entry of an object that is not to get one; null where it is to. */
  protected E inPlaceOf(Object referent, int hash) {
    return null;
  }

  /**
   * Entries of a soft table were taken since memory had run out; called under no lock of a segment.
   * When it returns the table has begun anew.
   */
  protected void taken() {}

  /** Makes the entry of an object that has none; called under a segment's lock. */
  protected abstract E create(Object referent, int hash);

  /** The entry of {@code referent}, or null where it has none. */
  public E find(Object referent) {
    int hash = System.identityHashCode(referent);
    return find(segment(hash).entries(), referent, hash);
  }

  @SuppressWarnings("unchecked")
  private E find(IdentityEntries entries, Object referent, int hash) {
    return entries == null ? null : (E) entries.find(referent, hash);
  }

  /** Returns false if no other entry has the hash of this one, which may be of another table. */
  public final boolean mayHaveTwin(IdentityEntry entry) {
    IdentityEntries entries = segment(entry.hash).entries();
    return entries == null || entries.hasTwin(entry);
  }

  /** The entry of {@code referent}, made now where it had none. */
  public E get(Object referent) {
    int hash = System.identityHashCode(referent);
    E found = find(segment(hash).entries(), referent, hash);
    return found != null ? found : insert(referent, hash);
  }

  @DontInline
  private E insert(Object referent, int hash) {
    if (added > sweepAt) {
      sweepIfNeeded();
    }
    Segment segment = segment(hash);
    for (; ; ) {
      E other = inPlaceOf(referent, hash);
      E there = other != null ? other : insert(segment, referent, hash);
      if (there != null) {
        return there;
      }
      taken();
    }
  }

  /** Null where the segment's entries were taken. */
  private E insert(Segment segment, Object referent, int hash) {
    Memory.lock(segment, Segment.LOCK);
    try {
      IdentityEntries entries = segment.entries();
      if (entries == null) {
        return null;
      }
      E found = find(entries, referent, hash);
      if (found != null) {
        return found;
      }
      E made = create(referent, hash);
      if (entries.isFull()) {
        entries = rebuild(segment, entries);
      }
      entries.add(made);
      return made;
    } finally {
      segment.lock = 0; // by no call: the stack may have overflowed
    }
  }

  /** Replaces the entries of a segment by those that live. */
  @ReservedStackAccess
  @DontInline
  private static IdentityEntries rebuild(Segment segment, IdentityEntries old) {
    IdentityEntries living = old.living();
    if (living != old) {
      segment.replace(living);
    }
    return living;
  }

  private Segment segment(int hash) {
    return segments[hash * 0x9E3779B9 >>> 32 - SEGMENT_BITS];
  }

  // ---- giving back ------------------------------------------------------------------------------

  /** There are more entries than before, or an entry holds more. */
  protected final void grew(long bytes) {
    added += bytes;
    if (isSoft && held && roughWeight() >= LIGHT) {
      held = false;
      for (Segment segment : segments) {
        segment.entries = null;
      }
    }
    ShadowRoom.grew(bytes);
  }

  /** Bytes that the entries hold, as far as that is known without a look at each. */
  final long roughWeight() {
    return swept + added;
  }

  /** Sweeps, if a collection came since the last sweep: else nothing can have gone. */
  @Override
  public final void sweepIfNeeded() {
    if (sinceSweep.hasCollected() && Memory.U.compareAndSetInt(this, SWEEPING, 0, 1)) {
      try {
        sinceSweep.reset();
        sweep();
      } finally {
        sweeping = 0;
      }
    }
  }

  /** Drops the entries of collected objects now. */
  public final void sweep() {
    added = 0;
    long weight = 0;
    for (Segment segment : segments) {
      weight += sweep(segment);
    }
    swept = weight;
    if (!held && weight < LIGHT >> 1) {
      hold();
    }
    sweepAt = Math.max(MIN_SWEEP_WEIGHT, weight >> 1);
  }

  private void hold() {
    held = true;
    for (Segment segment : segments) {
      Memory.lock(segment, Segment.LOCK);
      try {
        segment.keep(segment.entries());
      } finally {
        Memory.unlock(segment, Segment.LOCK);
      }
    }
  }

  @ReservedStackAccess
  private static long sweep(Segment segment) {
    Memory.lock(segment, Segment.LOCK);
    try {
      IdentityEntries entries = segment.entries();
      return entries == null ? 0 : rebuild(segment, entries).weight();
    } finally {
      Memory.unlock(segment, Segment.LOCK);
    }
  }

  @Override
  public final void stay() {
    for (Segment segment : segments) {
      SoftReference<IdentityEntries> soft = segment.soft;
      if (soft != null) {
        soft.get();
      }
    }
  }

  /** Drops each entry that can be done without while its referent lives. */
  final void giveUp() {
    for (Segment segment : segments) {
      giveUp(segment);
    }
  }

  private static void giveUp(Segment segment) {
    Memory.lock(segment, Segment.LOCK);
    try {
      IdentityEntries entries = segment.entries();
      if (entries == null) {
        return;
      }
      entries.giveUp();
      rebuild(segment, entries);
    } finally {
      Memory.unlock(segment, Segment.LOCK);
    }
  }

  /** Whether the JVM has taken entries that the table was not begun anew after. */
  final boolean isTaken() {
    for (Segment segment : segments) {
      if (segment.entries() == null) {
        return true;
      }
    }
    return false;
  }

  /** Begins anew; the entries stay what they are for who has them at hand. */
  final void forget() {
    for (Segment segment : segments) {
      Memory.lock(segment, Segment.LOCK);
      try {
        segment.replace(new IdentityEntries(0));

      } finally {
        segment.lock = 0;
      }
    }
  }

  /** The number of entries, those of collected objects that were not swept yet among them. */
  public final int size() {
    int size = 0;
    for (Segment segment : segments) {
      IdentityEntries entries = segment.entries();
      size += entries == null ? 0 : entries.used();
    }
    return size;
  }

  /** Bytes that the entries hold beside themselves. */
  public final long weight() {
    long weight = 0;
    for (Segment segment : segments) {
      IdentityEntries entries = segment.entries();
      weight += entries == null ? 0 : entries.weight();
    }
    return weight;
  }
}
