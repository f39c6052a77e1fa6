package dev.redflag.detectors.multirace;

import dev.redflag.runtime.detector.AllocationListener;
import dev.redflag.runtime.shadow.IdentityEntry;
import dev.redflag.runtime.shadow.IdentityTable;
import dev.redflag.runtime.shadow.Sweeper;
import dev.redflag.runtime.thread.Threads;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers the objects and arrays that were allocated at selected sites, without keeping them
 * alive. An object's units are fixed at its first access, which is usually in its constructor. So
 * the site announces the object to its thread, and the constructor records it.
 */
@NullMarked
final class SelectedObjects extends IdentityTable<SelectedObjects.Entry>
    implements AllocationListener {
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

  @Override
  public void arrayCreated(Object array, int selectors) {
    get(array).selectors = selectors;
  }

  @Override
  public void constructing(String className, int selectors) {
    MultiRaceThread thread = MultiRaceThread.of(Threads.current());
    thread.announcedClass = className;
    thread.announcedSelectors = selectors;
  }

  @Override
  public void initialized(Object object) {
    MultiRaceThread thread = MultiRaceThread.of(Threads.current());
    if (thread.announcedClass != null
        && thread.announcedClass.equals(object.getClass().getName())) {
      thread.announcedClass = null;
      get(object).selectors = thread.announcedSelectors;
    }
  }

  @Override
  protected Entry create(Object referent, int hash) {
    grew(ENTRY_BYTES);
    return new Entry(referent, hash);
  }
}
