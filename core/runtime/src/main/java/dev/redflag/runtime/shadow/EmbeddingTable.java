package dev.redflag.runtime.shadow;

import dev.redflag.runtime.memory.Memory;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An identity table that embeds an object's entry in the object itself, if the object has an
 * {@linkplain EntryFields injected field} for it. An embedded entry needs no identity hash and no
 * lock, and it dies with its object at no cost to the garbage collector. It is neither counted nor
 * disposed of.
 *
 * @param <E> the kind of entry
 */
@NullMarked
public abstract class EmbeddingTable<E extends IdentityEntry> extends IdentityTable<E> {
  /*
   * All embedding tables share the one field. It starts out unclaimed: it is null, or it holds the
   * entry of the object from which this one was cloned. The first table that needs an entry claims
   * it by a compare-and-set, and the field never changes afterwards. A table inserts into its hash
   * table only after it has seen a claim that is not its own entry. All threads therefore agree on
   * where an entry is, and an unclaimed field proves that no table has one.
   */

  /** A claim that sends all tables to their hash tables, from which entries can be dropped. */
  private static final Object NOT_EMBEDDED = new Object();

  private final boolean embeds;
  private final int weight;

  /**
   * Creates a table.
   *
   * @param embeds false for a table that never uses the field
   * @param weight the approximate size of an entry in bytes
   */
  protected EmbeddingTable(boolean embeds, int weight) {
    this.embeds = embeds;
    this.weight = weight;
  }

  /** Creates an entry, which may be discarded if another thread is faster. */
  protected abstract E newEntry(Object referent, int hash);

  /** Returns an embedded entry if this table created it, and null if another table did. */
  protected abstract @Nullable E asOwn(IdentityEntry entry);

  @Override
  protected final E create(Object referent, int hash) {
    grew(weight);
    return newEntry(referent, hash);
  }

  @Override
  public final @Nullable E find(Object referent) {
    long offset = fieldOffset(referent);
    if (offset == EntryFields.NONE) {
      return super.find(referent);
    }
    Object held = Memory.U.getReferenceAcquire(referent, offset);
    if (isUnclaimed(held, referent)) {
      return null;
    }
    E own = ownEntry(held);
    return own != null ? own : super.find(referent);
  }

  @Override
  public final E get(Object referent) {
    long offset = fieldOffset(referent);
    if (offset == EntryFields.NONE) {
      return super.get(referent);
    }
    Object held = Memory.U.getReferenceAcquire(referent, offset);
    E own = ownEntry(isUnclaimed(held, referent) ? claim(referent, offset, held) : held);
    return own != null ? own : super.get(referent);
  }

  private long fieldOffset(@Nullable Object referent) {
    return embeds && referent != null ? EntryFields.offsetIn(referent) : EntryFields.NONE;
  }

  private static boolean isUnclaimed(@Nullable Object held, Object referent) {
    return held == null || (held instanceof IdentityEntry entry && !entry.isFor(referent));
  }

  private @Nullable E ownEntry(@Nullable Object claim) {
    return claim instanceof IdentityEntry entry ? asOwn(entry) : null;
  }

  /** Claims the field, and returns the claim that has won. */
  @DontInline
  @SuppressWarnings("ReferenceEquality")
  private Object claim(Object referent, long offset, @Nullable Object unclaimed) {
    Object claim = ShadowRoom.tryEmbed(weight) ? newEntry(referent, 0) : NOT_EMBEDDED;
    Object found = Memory.U.compareAndExchangeReference(referent, offset, unclaimed, claim);
    return found == unclaimed ? claim : found;
  }
}
