// row: 65
package dev.redflag.corpus.norace.objects;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.TreeSet;

/** Calls that throw before they change anything, on collections of the program. */
public class ThrownInSubclass {
  static final class Hashed extends HashSet<Integer> {
    private static final long serialVersionUID = 1L;
  }

  static final class Sorted extends TreeSet<Integer> {
    private static final long serialVersionUID = 1L;
  }

  static final class Queued extends ArrayDeque<Integer> {
    private static final long serialVersionUID = 1L;
  }

  static final Hashed hashed = new Hashed();
  static final Sorted sorted = new Sorted();
  static final Queued queued = new Queued();

  private static void tried(Runnable call) {
    try {
      call.run();
      System.out.println("not thrown");
    } catch (IllegalStateException | NullPointerException expected) {
      System.out.println("thrown");
    }
  }

  private static boolean fails(int i) {
    throw new IllegalStateException("as expected");
  }

  public static void main(String[] args) throws Exception {
    hashed.addAll(List.of(1, 2));
    for (int i = 0; i < 20; i++) { // around the end of the array
      queued.add(i);
      queued.remove();
    }
    queued.add(1);
    Threads.run(
        () -> {
          tried(() -> hashed.removeIf(ThrownInSubclass::fails));
          tried(() -> sorted.addAll(Arrays.asList(null, 1)));
          tried(() -> queued.addAll(Arrays.asList(null, 1)));
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          boolean seen = hashed.contains(2) | sorted.isEmpty() | queued.isEmpty();
        });
  }
}
