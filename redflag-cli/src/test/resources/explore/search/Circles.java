import java.util.concurrent.atomic.*;
import java.util.stream.*;

/** Loops whose variables return to earlier values. Only "finite" ends. */
public class Circles {
  static int position;
  static int laps;

  volatile Circles next;
  long cursor;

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
    AtomicIntegerArray empty = new AtomicIntegerArray(200);
    if (args[0].equals("field")) {
      Circles ring = new Circles();
      while (empty.get((int) ring.cursor) == 0) ring.cursor = (ring.cursor + 1) % empty.length();
    } else if (args[0].equals("plain")) {
      int[] full = {1, 2, 3};
      while (full[position] != 0) position = (position + 1) % full.length;
    } else if (args[0].equals("wrap")) {
      while (empty.get(position) == 0) {
        position++;
        if (position == empty.length()) position = 0;
      }
    }
    while (empty.get(position) == 0 && laps < 40_000) {
      position = (position + 1) % 3;
      if (position == 1) laps++;
    }
    for (int slot = 0; empty.get(slot) == 0 && laps > 0; slot = (slot + 1) % 3) {
      if (slot == 0) laps = laps - 1;
    }
    StringBuilder text = new StringBuilder();
    while (text.length() < 3_000_000) text.append('x');
    AtomicIntegerArray table = new AtomicIntegerArray(40);
    table.set(39, 1);
    IntStream.range(0, 2_000).forEach(i -> probe(table));
    AtomicInteger left = new AtomicInteger(100_000);
    for (int slot = 0; left.decrementAndGet() > 0; ) slot = (slot + 1) % 3;
  }
}
