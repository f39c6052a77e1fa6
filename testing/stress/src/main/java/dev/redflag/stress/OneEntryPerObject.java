package dev.redflag.stress;

import dev.redflag.runtime.shadow.IdentityEntry;
import dev.redflag.runtime.shadow.IdentityTable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** While an identity table grows, no lookup misses an entry and no object gets two. */
@NullMarked
@JCStressTest
@State
@Outcome(id = "true, true", expect = Expect.ACCEPTABLE, desc = "Each object has one entry.")
@Outcome(expect = Expect.FORBIDDEN, desc = "An entry is missed or duplicated.")
public class OneEntryPerObject {
  private final Table table = new Table();
  private final Object old = new Object();
  private final Object shared = new Object();
  private final Entry oldEntry = table.get(old);
  private @Nullable Entry ofFirst;
  private @Nullable Entry ofSecond;

  private static final class Entry extends IdentityEntry {
    Entry(Object referent, int hash) {
      super(referent, hash);
    }
  }

  private static final class Table extends IdentityTable<Entry> {
    @Override
    protected Entry create(Object referent, int hash) {
      return new Entry(referent, hash);
    }
  }

  @Actor
  public void first() {
    ofFirst = table.get(shared);
    for (int i = 0; i < 128; i++) {
      table.get(new Object());
    }
  }

  @Actor
  public void second(ZZ_Result result) {
    ofSecond = table.get(shared);
    result.r1 = true;
    for (int i = 0; i < 128; i++) {
      result.r1 &= table.find(old) == oldEntry;
    }
  }

  @Arbiter
  public void compare(ZZ_Result result) {
    result.r2 = ofFirst == ofSecond;
  }
}
