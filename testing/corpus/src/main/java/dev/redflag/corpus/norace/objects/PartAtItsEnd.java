// row: 65
package dev.redflag.corpus.norace.objects;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;

/**
 * An iterator through a part of a tree that is made to go on at its end throws, and has not read
 * the value behind the part, which another thread changes.
 */
public class PartAtItsEnd {
  static final TreeMap<String, String> map = new TreeMap<>(Map.of("a", "1", "b", "2"));

  static void goOn(Iterator<?> iterator) {
    iterator.next();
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
          map.put("b", "3");
        });
  }
}
