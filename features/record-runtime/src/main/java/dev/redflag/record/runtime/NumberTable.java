package dev.redflag.record.runtime;

import dev.redflag.runtime.shadow.IdentityTable;

/** The numbers of things of one sort, by identity; it keeps none of them alive. */
final class NumberTable extends IdentityTable<Numbered> {
  private Numbered last = new Numbered(this, 0);

  /** Returns the entry of a thing. Successive events mostly name the same one. */
  Numbered entryOf(Object referent) {
    if (!last.isFor(referent)) {
      last = get(referent);
    }
    return last;
  }

  @Override
  protected Numbered create(Object referent, int hash) {
    return new Numbered(referent, hash);
  }
}
