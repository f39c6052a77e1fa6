package dev.redflag.runtime.shadow;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EmbeddingTableTest {
  private static final long HEAP_SIZE = 1L << 40;

  private final Table table = new Table();
  private final Table other = new Table();

  static class Holder implements Cloneable {
    @SuppressWarnings({"unused", "IdentifierName"})
    private Object $redflag$entry;

    Holder copy() throws CloneNotSupportedException {
      return (Holder) clone();
    }
  }

  private static final class Entry extends IdentityEntry {
    final Table table;

    Entry(Object referent, int hash, Table table) {
      super(referent, hash);
      this.table = table;
    }
  }

  private static final class Table extends EmbeddingTable<Entry> {
    Table() {
      super(true, 1);
    }

    @Override
    protected Entry newEntry(Object referent, int hash) {
      return new Entry(referent, hash, this);
    }

    @Override
    protected Entry asOwn(IdentityEntry entry) {
      return entry instanceof Entry own && own.table.equals(this) ? own : null;
    }
  }

  private record FixedHeap(long max, long used) implements ShadowRoom.Heap {
    @Override
    public boolean collect() {
      return true;
    }

    @Override
    public long nanos() {
      return 0;
    }
  }

  @BeforeEach
  @AfterEach
  void emptyTheHeap() {
    ShadowRoom.look(new FixedHeap(HEAP_SIZE, 0));
  }

  @Test
  void embedsTheEntryInADeclaredOrInheritedField() {
    for (Holder holder : List.of(new Holder(), new Holder() {})) {
      assertThat(table.find(holder)).isNull();
      Entry entry = table.get(holder);
      assertThat(table.get(holder)).isSameAs(entry);
      assertThat(table.find(holder)).isSameAs(entry);
    }
    assertThat(table.size()).isZero();
  }

  @Test
  void hashesAnObjectWithoutTheField() {
    for (Object object : List.of(new Object(), new int[0], new EmbeddingTableTest())) {
      assertThat(table.get(object)).isSameAs(table.find(object));
    }
    assertThat(table.size()).isEqualTo(3);
  }

  @Test
  void aSecondTableKeepsItsOwnEntry() {
    Holder holder = new Holder();
    Entry first = table.get(holder);
    assertThat(other.find(holder)).isNull();
    assertThat(other.get(holder)).isNotSameAs(first).isSameAs(other.find(holder));
    assertThat(table.find(holder)).isSameAs(first);
  }

  @Test
  void aCloneDoesNotShareTheEntry() throws CloneNotSupportedException {
    Holder holder = new Holder();
    Entry original = table.get(holder);
    Holder clone = holder.copy();
    assertThat(table.find(clone)).isNull();
    assertThat(table.get(clone)).isNotSameAs(original).isSameAs(table.find(clone));
    assertThat(table.find(holder)).isSameAs(original);
  }

  @Test
  void anEntryThatWasHashedInACrowdedHeapStaysThere() {
    Holder holder = new Holder();
    ShadowRoom.look(new FixedHeap(HEAP_SIZE, HEAP_SIZE / 2));
    Entry entry = table.get(holder);
    assertThat(table.size()).isEqualTo(1);
    emptyTheHeap();
    assertThat(table.get(holder)).isSameAs(entry);
    assertThat(table.find(holder)).isSameAs(entry);
  }

  @Test
  void anEntryDoesNotKeepItsObjectAlive() {
    Holder[] holder = {new Holder()};
    Entry entry = table.get(holder[0]);
    WeakReference<Holder> watch = new WeakReference<>(holder[0]);
    holder[0] = null;
    Garbage.collect();
    assertThat(watch.get()).isNull();
    assertThat(entry.refersTo(null)).isTrue();
  }

  @Test
  void threadsAgreeOnTheEntries() throws InterruptedException {
    List<Holder> holders = IntStream.range(0, 50_000).mapToObj(i -> new Holder()).toList();
    Entry[][] seen = new Entry[2][];
    Thread second = new Thread(() -> seen[1] = entriesOf(holders));
    second.start();
    seen[0] = entriesOf(holders);
    second.join();
    assertThat(seen[1]).isEqualTo(seen[0]);
  }

  private Entry[] entriesOf(List<Holder> holders) {
    return holders.stream().map(table::get).toArray(Entry[]::new);
  }
}
