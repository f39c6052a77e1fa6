package dev.redflag.detectors.multirace;

import dev.redflag.runtime.shadow.IdentityEntry;
import dev.redflag.runtime.shadow.IdentityTable;
import dev.redflag.runtime.shadow.Sweeper;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers the objects and arrays that were allocated at selected sites, without keeping them
 * alive.
 */
@NullMarked
final class SelectedObjects extends IdentityTable<SelectedObjects.Entry> {
  private static final int ENTRY_BYTES = 48;

  static final class Entry extends IdentityEntry {
    /** Written by the allocating thread, before any other code can access the object. */
    volatile int selectors;

    Entry(Object referent, int hash) {
      super(referent, hash);
    }

    @Override
    public long weight() {
      return ENTRY_BYTES;
    }
  }

  SelectedObjects() {
    Sweeper.add(this);
  }

  /** Returns one bit for each selector that matches the allocation site of an object. */
  int selectorsOf(Object object) {
    Entry entry = find(object);
    return entry == null ? 0 : entry.selectors;
  }

  void add(Object object, int selectors) {
    get(object).selectors = selectors;
  }

  @Override
  protected Entry create(Object referent, int hash) {
    grew(ENTRY_BYTES);
    return new Entry(referent, hash);
  }
}
