package dev.redflag.runtime.sync;

import dev.redflag.runtime.shadow.ShadowRoom;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A thread's cache in front of {@link Cells}, for the two atomic arrays that it used last. It does
 * not keep the arrays alive.
 */
@NullMarked
public final class CellCache {
  private Cells.@Nullable Entry newer;
  private Cells.@Nullable Entry older;

  /** Returns the sync object of an element, or null if no thread has written it. */
  public @Nullable SyncObject find(Object array, int index) {
    Cells.Entry entry = entryOf(array);
    return entry == null ? null : entry.find(index);
  }

  /** Returns the sync object of an element, and creates it if necessary. */
  public SyncObject get(Object array, int index) {
    SyncObject found = ShadowRoom.isOrderGivenUp() ? null : find(array, index);
    return found != null ? found : Cells.get(array, index);
  }

  private Cells.@Nullable Entry entryOf(Object array) {
    if (newer != null && newer.isFor(array)) {
      return newer;
    }
    if (older != null && older.isFor(array)) {
      return older;
    }
    Cells.Entry entry = Cells.entryOf(array);
    if (entry != null) {
      older = newer;
      newer = entry;
    }
    return entry;
  }
}
