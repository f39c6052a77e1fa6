package programs;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Two threads share hand-written data structures, and some independent variables. With the argument
 * {@code locked}, each use holds one lock.
 */
public final class Structures {
  private static final Object LOCK = new Object();
  private static final List<String> SHELF = new ArrayList<>(List.of("a", "b"));
  private static boolean locked;

  private final NameTable names = new NameTable();
  private final ChainedMap chained = new ChainedMap();
  private final Chain chain = new Chain();
  private final Ring ring = new Ring();
  private final Struct struct = new Struct();
  private final TwoStacks stacks = new TwoStacks();
  private final Statistics statistics = new Statistics();

  static class NameSet {
    int[] heads = new int[4];
    int[] links = new int[4];
    String[] keys = new String[4];
    int used = 1;

    int add(String key) {
      for (int i = heads[key.hashCode() & (heads.length - 1)]; i != 0; i = links[i]) {
        if (keys[i].equals(key)) {
          return i;
        }
      }
      if (used == keys.length) {
        grow();
      }
      keys[used] = key;
      link(used);
      return used++;
    }

    void grow() {
      keys = Arrays.copyOf(keys, used * 2);
      heads = new int[used * 2];
      links = new int[used * 2];
      for (int i = 1; i < used; i++) {
        link(i);
      }
    }

    private void link(int index) {
      int slot = keys[index].hashCode() & (heads.length - 1);
      links[index] = heads[slot];
      heads[slot] = index;
    }
  }

  static final class NameTable extends NameSet {
    private int[] counts = new int[4];

    void count(String key) {
      int index = add(key);
      counts[index]++;
    }

    @Override
    void grow() {
      super.grow();
      counts = Arrays.copyOf(counts, used * 2);
    }
  }

  static final class ChainedMap {
    private final Entry[] buckets = new Entry[2];
    private int size;

    static final class Entry {
      int key;
      int value;
      Entry next;

      Entry(int key, Entry next) {
        this.key = key;
        this.next = next;
      }

      void add(int amount) {
        value += amount;
      }
    }

    int increment(int key) {
      for (Entry e = buckets[key & 1]; e != null; e = e.next) {
        if (e.key == key) {
          e.add(1);
          return size;
        }
      }
      buckets[key & 1] = new Entry(key, buckets[key & 1]);
      return ++size;
    }
  }

  static final class Chain {
    private Link first;
    private Link last;
    private int length;

    static final class Link {
      Link next;
    }

    void append() {
      attach(new Link());
      length++;
    }

    private void attach(Link link) {
      if (first == null) {
        first = link;
      } else {
        last.next = link;
      }
      last = link;
    }

    boolean isConsistent() {
      int seen = 0;
      for (Link link = first; link != null; link = link.next) {
        seen++;
      }
      return seen == length;
    }
  }

  static final class Ring {
    private final long[] slots = new long[8];
    private int head;
    private int tail;

    void put(long value) {
      if (tail - head < slots.length) {
        slots[tail++ & 7] = value;
      }
    }

    long take() {
      return head == tail ? 0 : slots[head++ & 7];
    }
  }

  /** Its users access the fields directly. */
  static final class Struct {
    final char[] text = new char[8];
    int end;
  }

  /** Two structures in one object. */
  static final class TwoStacks {
    private final int[] left = new int[8];
    private int leftSize;
    private final int[] right = new int[8];
    private int rightSize;

    void pushLeft() {
      left[leftSize++] = 1;
    }

    void pushRight() {
      right[rightSize++] = 1;
    }

    int top() {
      return left[leftSize - 1] + right[rightSize - 1];
    }
  }

  static final class Statistics {
    private final Map<Integer, Integer> byUser = new HashMap<>();
    private final Map<Integer, Integer> byPage = new HashMap<>();
    private int requests;
    private long bytes;

    void record(int size) {
      requests++;
      bytes += size;
      byUser.put(size, 1);
      byPage.put(size, 1);
    }

    void restore(int oldRequests, long oldBytes) {
      requests = oldRequests;
      bytes = oldBytes;
    }
  }

  public static void main(String[] args) throws InterruptedException {
    locked = args.length > 0;
    Structures shared = new Structures();
    shared.statistics.restore(0, 0);
    AtomicBoolean isTurnOfSecond = new AtomicBoolean();
    Thread first =
        new Thread(
            () -> {
              guarded(() -> shared.write(1));
              guarded(() -> SHELF.add("c"));
              isTurnOfSecond.setOpaque(true);
            });
    Thread second =
        new Thread(
            () -> {
              while (!isTurnOfSecond.getOpaque()) {
                Thread.yield();
              }
              guarded(shared::read);
              guarded(() -> shared.write(2));
              guarded(Structures::takeLast);
            });
    second.start();
    first.start();
    first.join();
    second.join();
  }

  private static void guarded(Runnable use) {
    synchronized (locked ? LOCK : new Object()) {
      use.run();
    }
  }

  private static void takeLast() {
    int count = SHELF.size();
    SHELF.remove(count - 1);
  }

  private void write(int round) {
    for (int i = 0; i < 6; i++) {
      names.count("name" + (i * round));
      chained.increment(i % 3);
      chain.append();
    }
    ring.put(round);
    ring.put(round);
    ring.take();
    struct.text[struct.end++] = 'x';
    stacks.pushLeft();
    stacks.pushRight();
    statistics.record(round);
  }

  private void read() {
    System.out.println(chain.isConsistent() + " " + stacks.top());
    System.out.println(struct.text[struct.end - 1]);
  }
}
