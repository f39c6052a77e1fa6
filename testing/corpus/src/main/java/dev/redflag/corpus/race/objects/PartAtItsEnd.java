// row: 65
// variable: java.util.TreeMap
package dev.redflag.corpus.race.objects;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;

/** An iterator through a part of a tree has read a value in the part, which another one changes. */
public class PartAtItsEnd {
  static final TreeMap<String, String> map = new TreeMap<>(Map.of("a", "1", "b", "2"));

  static void goOn(Iterator<?> iterator) {
    iterator.next(); // label: read
    try {
      iterator.next();
      throw new AssertionError("no end");
    } catch (NoSuchElementException expected) {
      // by the end of the part
    }
  }

  public static void main(String[] args) throws Exception {
    Threads.run(
        () -> {
          goOn(map.headMap("b").values().iterator());
          goOn(map.headMap("b").entrySet().iterator());
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          map.put("a", "3"); // race with: read
        });
  }
}
