package dev.redflag.runtime.site;

import dev.redflag.runtime.shadow.IdentityEntry;
import dev.redflag.runtime.shadow.IdentityTable;
import dev.redflag.runtime.shadow.Sweeper;

/**
 * The records of loaded classes by the classes themselves, found without the monitor of {@link
 * Sites}.
 */
final class LoadedRecords extends IdentityTable<LoadedRecords.Entry> {
  private static final LoadedRecords TABLE = new LoadedRecords();

  private LoadedRecords() {
    Sweeper.add(this);
  }

  /** What is known of a class. */
  static final class Entry extends IdentityEntry {
    /** Null until it is found; every thread finds the same. */
    private volatile ClassRecord record;

    Entry(Object referent, int hash) {
      super(referent, hash);
    }
  }

  @Override
  protected Entry create(Object referent, int hash) {
    return new Entry(referent, hash);
  }

  /** The record of a class; null where it was not woven so far. */
  static ClassRecord of(Class<?> c) {
    if (c.getModule() == Object.class.getModule()) {
      return null;
    }
    Entry entry = TABLE.get(c);
    ClassRecord known = entry.record;
    if (known == null) {
      known = ClassRecords.classRecord(c.getName(), c.getClassLoader());
      if (known != null) {
        entry.record = known;
      }
    }
    return known;
  }
}
