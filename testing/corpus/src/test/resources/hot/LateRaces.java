package hot;

import dev.redflag.invisible.Turns;
import java.util.ArrayList;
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
  static final int HOT = 450_000;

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

    /** The array outlives its cell before a third thread's lock hides the header. */
    static void run() throws Exception {
      for (int i = 0; i < HOT; i++) {
        fill(new int[4]);
      }
      int[] shared = new int[4];
      whileLocked(
          shared,
          () -> {
            fill(shared);
            for (int i = 0; i < 4 * HOT; i++) {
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

    /** The site keeps arrays in their cells even after their thread has given work to another. */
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

    /** The list outlives its cell. */
    static void run() throws Exception {
      for (int i = 0; i < HOT; i++) {
        note(new ArrayList<>());
      }
      List<String> shared = new ArrayList<>();
      inTurn(
          () -> {
            note(shared);
            for (int i = 0; i < 4 * HOT; i++) {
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
        if (i % 16 == 0) {
          hashes.put(values, values.hashCode());
        }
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
}
