package hot;

import dev.redflag.invisible.Turns;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;

/** Each case makes its own sites hot without a race, and then shares an object. */
public class LateRaces {
  static final int HOT = 20_000;

  /** More objects than the ring has room for. */
  static final int LAP = 1_200_000;

  interface Step {
    void run() throws Exception;
  }

  /** Runs the cases that the arguments name. */
  public static void main(String[] args) throws Exception {
    Thread idle = start(() -> new CountDownLatch(1).await()); // The main thread is not alone.
    for (String name : args) {
      Turns.begin();
      Class.forName("hot.LateRaces$" + name).getDeclaredMethod("run").invoke(null);
    }
    System.out.println(idle.isAlive() ? "done" : "alone");
  }

  static void tick() {
    synchronized (Thread.currentThread()) {
      Turns.keep(0);
    }
  }

  static Thread start(Step step) {
    Thread thread =
        new Thread(
            () -> {
              try {
                step.run();
              } catch (Throwable e) {
                Turns.failed(e);
              }
            });
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  /** Runs two steps in turn in two threads, the second while this thread holds a monitor. */
  static void whileLocked(Object monitor, Step first, Step second) throws InterruptedException {
    Thread one = at(0, first);
    Thread two = at(2, second);
    Turns.await(1);
    synchronized (monitor) {
      Turns.next();
      two.join();
    }
    one.join();
  }

  /** Starts a thread that runs a step in its turn. */
  static Thread at(int turn, Step step) {
    return start(
        () -> {
          Turns.await(turn);
          step.run();
          Turns.next();
        });
  }

  static void inTurn(Step first, Step second) throws InterruptedException {
    Turns.begin();
    Thread one = at(0, first);
    Thread other = at(1, second);
    one.join();
    other.join();
    Turns.await(2);
  }

  static class Field {
    static Field last;
    int balance;

    static void deposit(Field account) {
      account.balance++;
    }

    /** The first thread's access is a store to empty words. */
    static void run() throws Exception {
      for (int i = 0; i < HOT; i++) {
        deposit(last = new Field());
        tick();
      }
      Field shared = new Field();
      inTurn(() -> deposit(shared), () -> deposit(shared));
    }
  }

  static class NewList {
    static void note(List<String> notes) {
      notes.add("x");
    }

    static void run() throws Exception {
      for (int i = 0; i < HOT; i++) {
        note(new ArrayList<>());
      }
      List<String> shared = new ArrayList<>();
      inTurn(() -> note(shared), () -> note(shared));
    }
  }

  static class LockedList {
    static void note(List<String> notes) {
      notes.add("x");
    }

    /** The lock hides the header when the second thread looks for the cell. */
    static void run() throws Exception {
      for (int i = 0; i < HOT; i++) {
        note(new ArrayList<>());
      }
      List<String> shared = new ArrayList<>();
      inTurn(
          () -> note(shared),
          () -> {
            synchronized (shared) {
              shared.wait(1); // inflates the monitor
              note(shared);
            }
          });
    }
  }

  static class ListUnderOtherLock {
    static void note(List<String> notes) {
      notes.add("x");
    }

    /** A third thread's lock hides the header when the second thread looks for the cell. */
    static void run() throws Exception {
      for (int i = 0; i < HOT; i++) {
        note(new ArrayList<>());
      }
      List<String> shared = new ArrayList<>();
      whileLocked(shared, () -> note(shared), () -> note(shared));
    }
  }

  static class OldArrayUnderOtherLock {
    static void fill(int[] values) {
      values[1] = 1;
    }

    /** The array is left alone for long before a third thread's lock hides the header. */
    static void run() throws Exception {
      for (int i = 0; i < HOT; i++) {
        fill(new int[4]);
      }
      int[] shared = new int[4];
      whileLocked(
          shared,
          () -> {
            fill(shared);
            for (int i = 0; i < LAP; i++) {
              fill(new int[4]);
            }
          },
          () -> fill(shared));
    }
  }

  static class RevisitedArray {
    static void fill(int[] values) {
      values[1] = 1;
    }

    /** The thread uses its array again after it has started the other one. */
    static void run() throws Exception {
      for (int i = 0; i < HOT / 2; i++) {
        int[] values = new int[4];
        fill(values);
        new CountDownLatch(1).countDown();
        fill(values);
      }
      int[] shared = new int[4];
      fill(shared);
      Thread other = at(1, () -> fill(shared));
      fill(shared);
      Turns.next();
      other.join();
    }
  }

  static class ReadOfOwnWrites {
    static void fill(int[] values) {
      for (int i = 0; i < values.length; i++) {
        values[i] = i;
        tick();
      }
    }

    static int read(int[] values, int at) {
      return values[at];
    }

    /** The other thread is ordered after the writes, but not after the read. */
    static void run() throws Exception {
      int[] shared = new int[HOT];
      fill(shared);
      for (int i = 0; i < HOT; i++) {
        read(shared, i);
        tick();
      }
      Object lock = new Object();
      Thread other =
          at(
              1,
              () -> {
                synchronized (lock) {
                  shared[7] = 1;
                }
              });
      fill(shared);
      synchronized (lock) {
        Turns.keep(0);
      }
      read(shared, 7);
      Turns.next();
      other.join();
    }
  }

  static class OldList {
    static void note(List<String> notes) {
      notes.add("x");
    }

    static void other(List<String> notes) {
      notes.add("y");
    }

    /** The list is left alone for long. */
    static void run() throws Exception {
      for (int i = 0; i < HOT; i++) {
        note(new ArrayList<>());
      }
      List<String> shared = new ArrayList<>();
      inTurn(
          () -> {
            note(shared);
            for (int i = 0; i < LAP; i++) {
              other(new ArrayList<>());
            }
          },
          () -> shared.size());
    }
  }

  static class MapValue {
    static void look(Map<String, String> map) {
      map.get("key");
    }

    static void run() throws Exception {
      Map<String, String> model = Map.of("key", "old");
      for (int i = 0; i < HOT; i++) {
        look(new HashMap<>(model));
      }
      Map<String, String> shared = new HashMap<>(model);
      inTurn(() -> look(shared), () -> shared.put("key", "new"));
    }
  }

  static class NewArray {
    static void fill(int[] values, int at) {
      values[at] = 1;
    }

    static void peek(int[] values, int at) {
      Turns.keep(values[at]);
    }

    static void run() throws Exception {
      for (int i = 0; i < HOT; i++) {
        int[] values = new int[4];
        peek(values, 1);
        fill(values, 1);
      }
      int[] shared = new int[4];
      fill(shared, 0);
      inTurn(() -> fill(shared, 1), () -> peek(shared, 1));
    }
  }

  static class OldArray {
    static void fill(int[] values, int at) {
      values[at] = 1;
    }

    static void reuse(int[] values) {
      for (int i = 0; i < HOT; i++) {
        fill(values, i & 63);
        tick();
      }
    }

    static void run() throws Exception {
      int[] shared = new int[64];
      reuse(shared);
      Thread other = at(1, () -> Turns.keep(shared[7]));
      reuse(shared);
      Turns.next();
      other.join();
    }
  }

  static class Recurring {
    static void fill(int[] values, int at) {
      values[at] = 1;
    }

    static void run() throws Exception {
      for (int i = 0; i < HOT; i++) {
        fill(new int[4], 1);
      }
      for (int round = 0; round < 2; round++) {
        int[] shared = new int[4];
        inTurn(() -> fill(shared, 1), () -> fill(shared, 1));
      }
    }
  }

  static class ReadMostly {
    int limit = 5;

    static void read(ReadMostly settings) {
      Turns.keep(settings.limit);
    }

    /** The last of many reads races with the only write. */
    static void run() throws Exception {
      ReadMostly settings = new ReadMostly();
      CountDownLatch done = new CountDownLatch(2);
      Step reader =
          () -> {
            for (int i = 0; i < HOT; i++) {
              read(settings);
              tick();
            }
            done.countDown();
            read(settings);
          };
      Thread one = at(0, reader);
      Thread other = at(1, reader);
      done.await();
      Turns.await(2);
      settings.limit = 0;
      one.join();
      other.join();
    }
  }

  static class SharedTable {
    static void read(int[] table, int at) {
      Turns.keep(table[at]);
    }

    /** Both readers have permits. Only the last read of one element races with the write. */
    static void run() throws Exception {
      int[] table = new int[1_500];
      CountDownLatch done = new CountDownLatch(2);
      Step reader =
          () -> {
            for (int i = 0; i < HOT; i++) {
              read(table, i % table.length);
              tick();
            }
            done.countDown();
            read(table, 1_200);
          };
      Thread one = at(0, reader);
      Thread other = at(1, reader);
      done.await();
      Turns.await(2);
      table[1_199] = 1;
      table[1_200] = 1;
      one.join();
      other.join();
    }
  }

  static class FormerOwner {
    static void fill(int[] values, int at) {
      values[at] = 1;
    }

    /** The owner goes on after an ordered thread has taken its permit away. */
    static void run() throws Exception {
      int[] shared = new int[600];
      for (int i = 0; i < HOT; i++) {
        fill(shared, i % shared.length);
      }
      Thread other = at(0, () -> Turns.keep(shared[7]));
      Turns.await(1);
      fill(shared, 6);
      fill(shared, 7);
      other.join();
    }
  }

  static class FoldedChunk {
    static void fill(byte[] bytes, int at) {
      bytes[at] = 1;
    }

    /** The shared array's words are folded, and keep which elements were written. */
    static void run() throws Exception {
      for (int i = 0; i < HOT; i++) {
        fill(new byte[4], 1);
      }
      byte[] shared = new byte[3_000];
      inTurn(
          () -> {
            for (int i = 0; i < 100; i++) {
              fill(i == 10 ? shared : new byte[3_000], 2_500);
            }
          },
          () -> {
            Turns.keep(shared[2_499]);
            Turns.keep(shared[2_500]);
          });
    }
  }

  static class OtherObject {
    int limit = 5;

    static void read(OtherObject settings) {
      Turns.keep(settings.limit);
    }

    /** No race: the unordered read is of the same field of another object. */
    static void run() throws Exception {
      OtherObject written = new OtherObject();
      OtherObject other = new OtherObject();
      CountDownLatch done = new CountDownLatch(2);
      Step reader =
          () -> {
            for (int i = 0; i < HOT; i++) {
              read(written);
              read(other);
              tick();
            }
            done.countDown();
            read(other);
          };
      Thread one = at(0, reader);
      Thread two = at(1, reader);
      done.await();
      Turns.await(2);
      written.limit = 0;
      one.join();
      two.join();
    }
  }

  static class Halves {
    static void fill(int[] values, int at) {
      values[at] = 1;
    }

    /** No race: the threads use different elements. */
    static void run() throws Exception {
      for (int i = 0; i < HOT; i++) {
        fill(new int[4], 1);
      }
      int[] shared = new int[4];
      fill(shared, 0);
      inTurn(() -> fill(shared, 1), () -> fill(shared, 2));
    }
  }

  static class Divided {
    static void fill(int[] values, int from, int to, int step) {
      for (int i = from; i < to; i += step) {
        values[i]++;
        tick();
      }
    }

    /** No race: the thread that filled an array begins its own part before the other one does. */
    static void run() throws Exception {
      int[] shared = new int[10_000];
      for (int i = 0; i < HOT; i += shared.length) {
        fill(shared, 0, shared.length, 1);
      }
      Thread other = at(1, () -> fill(shared, 5_000, 10_000, 1));
      fill(shared, 0, 5_000, 1);
      Turns.next();
      other.join();
    }
  }

  static class Interleaved {
    static void fill(int[] values, int from, int step) {
      for (int i = from; i < values.length; i += step) {
        values[i] = i;
        tick();
      }
    }

    /** No race: each thread takes every second element of a new array. */
    static void run() throws Exception {
      fill(new int[HOT], 0, 1);
      int[] shared = new int[10_000];
      inTurn(() -> fill(shared, 0, 2), () -> fill(shared, 1, 2));
    }
  }

  static class HandOver {
    static void fill(int[] values, int at) {
      values[at] = 1;
    }

    /** No race: each array passes through a queue. */
    static void run() throws Exception {
      BlockingQueue<int[]> queue = new ArrayBlockingQueue<>(4_096);
      Thread consumer =
          start(
              () -> {
                for (int i = 0; i < HOT / 4; i++) {
                  fill(queue.take(), 2);
                }
              });
      for (int i = 0; i < HOT / 4; i++) {
        int[] values = new int[4];
        fill(values, 1);
        queue.put(values);
      }
      consumer.join();
    }
  }

  static class Hashes {
    static void fill(int[] values) {
      values[1] = 1;
    }

    /** Identity hashes stay the same under locks and collections, and are spread evenly. */
    static void run() throws Exception {
      Map<int[], Integer> hashes = new IdentityHashMap<>();
      for (int i = 0; i < HOT; i++) {
        int[] values = new int[2];
        fill(values);
        hashes.put(values, values.hashCode());
      }
      System.gc();
      Set<Integer> low = new HashSet<>();
      Set<Integer> high = new HashSet<>();
      for (Map.Entry<int[], Integer> entry : hashes.entrySet()) {
        int hash = entry.getValue();
        synchronized (entry.getKey()) {
          if (entry.getKey().hashCode() != hash || hash < 0) {
            throw new AssertionError("the hash has changed");
          }
        }
        low.add(hash & 255);
        high.add(hash >>> 23);
      }
      if (low.size() < 256 || high.size() < 256) {
        throw new AssertionError("the hashes are not spread");
      }
    }
  }

  static class Collected {
    static void note(List<String> notes) {
      notes.add("x");
    }

    /** The header still names the cell after the collector has moved the list. */
    static void run() throws Exception {
      for (int i = 0; i < HOT; i++) {
        note(new ArrayList<>());
      }
      List<String> shared = new ArrayList<>();
      inTurn(
          () -> {
            note(shared);
            System.gc();
          },
          () -> note(shared));
    }
  }

  /** Both threads give Redflag work of its own, whose synchronization must not order them. */
  static class BusyBetween {
    static int shared;

    static void work() {
      for (int i = 0; i < 60_000; i++) {
        java.util.Arrays.fill(new short[200], (short) 1);
      }
      try {
        List.class.getMethod("add", Object.class).invoke(new ArrayList<>(), "x");
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
      System.gc();
    }

    static void run() throws Exception {
      work();
      inTurn(
          () -> {
            shared = 1;
            work();
          },
          () -> {
            work();
            shared = 2;
          });
    }
  }

  static class ArrayUnderOtherLock {
    static void fill(int[] values) {
      values[1] = 1;
    }

    static void run() throws Exception {
      for (int i = 0; i < HOT; i++) {
        fill(new int[4]);
      }
      int[] shared = new int[4];
      whileLocked(shared, () -> fill(shared), () -> fill(shared));
    }
  }

  static class Buckets {
    final long[] counts = new long[16];

    synchronized void add(int times) {
      for (int i = 0; i < times; i++) {
        counts[i * 7 & 15]++;
        tick();
      }
    }

    void total() {
      for (long count : counts) {
        Turns.keep((int) count);
      }
    }

    /** The only reader lacks the lock. */
    static void run() throws Exception {
      Buckets buckets = new Buckets();
      buckets.add(HOT);
      inTurn(() -> buckets.add(100), buckets::total);
    }
  }

  static class LastWriter {
    static void reset(int[] scores) {
      Arrays.fill(scores, -1);
    }

    static void rate(int[] scores) {
      for (int i = 0; i < scores.length; i++) {
        scores[i] = i;
      }
    }

    /** A cold site writes the array first, and a hot one last. */
    static void run() throws Exception {
      for (int i = 0; i < HOT; i++) {
        rate(new int[2]);
      }
      int[] scores = new int[100];
      inTurn(
          () -> {
            reset(scores);
            tick();
            rate(scores);
          },
          () -> Turns.keep(scores[5]));
    }
  }

  static class ShortTasks {
    static void note(List<String> notes) {
      notes.add("x");
    }

    /** Each of many tasks creates one list, and ends with a hand-over. */
    static void run() throws Exception {
      for (int i = 0; i < HOT; i++) {
        note(new ArrayList<>());
      }
      List<String> shared = new ArrayList<>();
      Thread other = at(1, () -> shared.size());
      note(shared);
      for (int i = 0; i < LAP / 8; i++) {
        note(new ArrayList<>());
        new CountDownLatch(1).countDown();
      }
      Turns.next();
      other.join();
    }
  }

  static class ShortThreads {
    static void fill(int[] values) {
      values[0] = 1;
    }

    static void work() {
      for (int i = 0; i < 70; i++) {
        fill(new int[1]);
      }
    }

    /** More threads use cells than the ring has blocks. */
    static void run() throws Exception {
      for (int i = 0; i < HOT; i++) {
        fill(new int[1]);
      }
      int[] shared = new int[1];
      Thread other = at(1, () -> Turns.keep(shared[0]));
      fill(shared);
      for (int i = 0; i < 1_200; i++) {
        start(ShortThreads::work).join();
      }
      Turns.next();
      other.join();
    }
  }

  static class KeptInUse {
    static void fill(int[] values, int at) {
      values[at] = 1;
    }

    static void churn(int[] values) {
      values[0] = 1;
    }

    /** The thread keeps using its array, but not the element that races. */
    static void run() throws Exception {
      for (int i = 0; i < HOT; i++) {
        fill(new int[2], 0);
      }
      int[] shared = new int[2];
      Thread other = at(1, () -> Turns.keep(shared[1]));
      fill(shared, 1);
      for (int i = 0; i < HOT; i++) {
        churn(new int[200]);
        fill(shared, 0);
      }
      Turns.next();
      other.join();
    }
  }

  static class LongLived {
    static final List<int[]> KEPT = new ArrayList<>();

    static int[] fill(int[] values) {
      values[0] = 1;
      return values;
    }

    static void churn(int[] values) {
      values[0] = 1;
    }

    /** The array that races is left alone for long, like the earlier ones of its site. */
    static void run() throws Exception {
      for (int round = 0; round < 4; round++) {
        for (int i = 0; i < 3_000; i++) {
          KEPT.add(fill(new int[200]));
        }
        System.gc();
      }
      int[] shared = new int[200];
      Thread other = at(1, () -> Turns.keep(shared[0]));
      fill(shared);
      for (int i = 0; i < HOT; i++) {
        churn(new int[200]);
      }
      Turns.next();
      other.join();
    }
  }

  static class AppendOnlyLog {
    final long[] entries = new long[2 * HOT];
    volatile int size;

    void add(int count) {
      for (int i = 0; i < count; i++) {
        entries[size] = i;
        size++;
      }
    }

    /** No race: the reader stays below the size that it has seen. */
    static void run() throws Exception {
      AppendOnlyLog log = new AppendOnlyLog();
      log.add(HOT);
      int seen = log.size;
      Thread writer = at(0, () -> log.add(HOT));
      Turns.await(1);
      for (int i = 0; i < seen; i++) {
        Turns.keep((int) log.entries[i]);
      }
      writer.join();
    }
  }

  static class OnlyRead {
    static void read(char[] word) {
      Turns.keep(word[0]);
    }

    static void work(char[] word) {
      for (int i = 0; i < HOT; i++) {
        char[] query = new char[200];
        query[0] = 'w';
        read(i == HOT / 4 ? word : query);
      }
    }

    /** No race: the cells of the shared array are reused by arrays that are written. */
    static void run() throws Exception {
      char[] word = new char[200];
      inTurn(() -> work(word), () -> work(word));
    }
  }

  static class Shards {
    static byte[] message(int length) {
      byte[] bytes = new byte[length];
      bytes[0] = 1;
      return bytes;
    }

    /** Arrays of one length fill each of 16 shards, whichever bits of their hashes select it. */
    static void run() {
      for (int length : new int[] {1, 3, 15, 16, 63, 255}) {
        int[][] shards = new int[4][16];
        for (int i = 0; i < 16_000; i++) {
          int hash = message(length).hashCode();
          shards[0][hash & 15]++;
          shards[1][(hash ^ (hash >>> 16)) & 15]++;
          shards[2][hash >>> 27]++;
          shards[3][(hash * 0x9E3779B9) >>> 28]++;
        }
        for (int[] counts : shards) {
          if (Arrays.stream(counts).anyMatch(count -> count < 750 || count > 1_250)) {
            throw new AssertionError(length + ": " + Arrays.toString(counts));
          }
        }
      }
    }
  }
}
