import java.util.concurrent.atomic.*;
import java.util.stream.*;

/** Loops whose variables return to earlier values. Only "links" never ends. */
public class Circles {
  volatile Circles next;

  static int probe(AtomicIntegerArray table) {
    int slot = 0;
    while (table.get(slot) == 0) slot = (slot + 1) % table.length();
    return slot;
  }

  public static void main(String[] args) {
    if (args[0].equals("links")) {
      Circles first = new Circles();
      first.next = new Circles();
      first.next.next = first;
      for (Circles node = first; node != null; ) node = node.next;
    }
    AtomicIntegerArray table = new AtomicIntegerArray(40);
    table.set(39, 1);
    IntStream.range(0, 2_000).forEach(i -> probe(table));
    AtomicInteger left = new AtomicInteger(100_000);
    for (int slot = 0; left.decrementAndGet() > 0; ) slot = (slot + 1) % 3;
  }
}
