package dev.redflag.runtime.sync;

import dev.redflag.runtime.shadow.EmbeddingTable;
import dev.redflag.runtime.shadow.IdentityEntry;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.shadow.Sweeper;

/** The sync objects of monitors, locks and tasks, by the identity of the object. */
public final class SyncTable extends EmbeddingTable<SyncObject> {
  /** Monitors. */
  public static final SyncTable MONITORS = new SyncTable(true);

  /** Objects that JDK rules order by: locks, latches, tasks. */
  public static final SyncTable OBJECTS = new SyncTable(true);

  /** Volatile fields of classes that were not woven, all of an object as one. */
  public static final SyncTable VOLATILES = new SyncTable();

  public SyncTable() {
    this(false);
  }

  private SyncTable(boolean embeds) {
    super(embeds, SyncObject.WEIGHT);
    Sweeper.add(this);
    ShadowRoom.addOrdering(this);
  }

  @Override
  protected SyncObject newEntry(Object referent, int hash) {
    return new SyncObject(referent, hash, this == MONITORS);
  }

  @Override
  protected SyncObject asOwn(IdentityEntry entry) {
    return entry instanceof SyncObject sync && sync.monitor == (this == MONITORS) ? sync : null;
  }

  /** Where no order is kept any more, one of the object's own that nobody else finds. */
  @Override
  protected SyncObject inPlaceOf(Object referent, int hash) {
    return ShadowRoom.isOrderGivenUp() ? new SyncObject(referent, hash, this == MONITORS) : null;
  }
}
