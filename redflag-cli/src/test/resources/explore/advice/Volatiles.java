import static org.junit.jupiter.api.Assertions.*;

import java.util.*;
import java.util.concurrent.*;
import org.junit.jupiter.api.Test;

/**
 * Each test races on the fields with the modifier in a comment, and checks its result. A volatile
 * field repairs the classes in Repaired, and only hides the bugs in Hidden.
 */
public class Volatiles {
  static final class Box {
    int value = 1;
  }

  static int three() {
    return Thread.currentThread().getName().length();
  }

  static void both(Runnable first, Runnable second) throws Exception {
    FutureTask<Void> one = new FutureTask<>(first, null);
    FutureTask<Void> two = new FutureTask<>(second, null);
    new Thread(one, "one").start();
    new Thread(two, "two").start();
    one.get();
    two.get();
  }

  static void oneOf(long seen, long before, long after) {
    assertTrue(seen == before || seen == after);
  }

  public static class Repaired {
    /*volatile*/ boolean done;
    /*volatile*/ int used;
    /*volatile*/ long offset;
    static /*volatile*/ int limit;
    /*volatile*/ int size;
    /*volatile*/ Box lazy;
    /*volatile*/ Box published;
    /*volatile*/ String name = "old";
    /*volatile*/ long touched;

    @Test
    void flag() throws Exception {
      int[] result = {0};
      both(
          () -> {
            result[0] = 7;
            done = true;
          },
          () -> {
            while (!done) {
              Thread.yield();
            }
            assertEquals(7, result[0]);
          });
    }

    @Test
    void sameValue() throws Exception {
      both(() -> used = 1, () -> used = 1);
      assertEquals(1, used);
    }

    @Test
    void torn() throws Exception {
      both(() -> offset = -three(), () -> oneOf(offset, 0, -3));
    }

    @Test
    void staticField() throws Exception {
      both(() -> limit = three(), () -> oneOf(limit, 0, 3));
    }

    @Test
    void unordered() throws Exception {
      both(() -> size = three(), () -> oneOf(size, 0, 3));
    }

    Box lazy() {
      if (lazy == null) {
        synchronized (this) {
          if (lazy == null) {
            lazy = new Box();
          }
        }
      }
      return lazy;
    }

    @Test
    void doubleChecked() throws Exception {
      Box[] seen = new Box[2];
      both(() -> seen[0] = lazy(), () -> seen[1] = lazy());
      assertSame(seen[0], seen[1]);
    }

    @Test
    void publication() throws Exception {
      both(
          () -> published = new Box(),
          () -> Optional.ofNullable(published).ifPresent(box -> assertEquals(1, box.value)));
    }

    @Test
    void immutable() throws Exception {
      both(() -> name = "new" + three(), () -> oneOf(name.length(), 3, 4));
    }

    @Test
    void time() throws Exception {
      long start = System.currentTimeMillis();
      both(
          () -> touched = System.currentTimeMillis(),
          () -> assertFalse(Long.compareUnsigned(touched - 1, start - 1) < 0));
    }
  }

  public static class Hidden {
    final Map<String, Link> links = new ConcurrentHashMap<>();
    volatile Link current;
    volatile boolean ready;
    /*volatile*/ String answer;

    static class Link {
      /*volatile*/ String address;
      /*volatile*/ long weight;
      /*volatile*/ boolean secure;
      /*volatile*/ Box codec;
      /*volatile*/ int port;

      Link() {}

      Link(Map<String, Link> all) {
        all.put("a", this);
        port = three();
      }

      void resolve() {
        address = "/" + three();
      }

      void weigh(long grams) {
        weight = grams;
      }

      void protect() {
        secure = true;
      }

      void connect() {
        codec = new Box();
      }
    }

    void read(java.util.function.Consumer<Link> check) {
      Optional.ofNullable(links.get("a")).ifPresent(check);
    }

    @Test
    void byAMethod() throws Exception {
      both(
          () -> {
            Link link = new Link();
            links.put("a", link);
            link.resolve();
          },
          () -> read(link -> assertEquals("/3", link.address)));
    }

    static Object link() {
      return new Link();
    }

    static void finish(int grams, Link link) {
      link.weigh(grams);
    }

    @Test
    void fromAFactoryByAHelper() throws Exception {
      both(
          () -> {
            Object made = link();
            links.put("a", (Link) made);
            finish(three(), (Link) made);
          },
          () -> read(link -> assertEquals(3, link.weight)));
    }

    @Test
    void aBoolean() throws Exception {
      both(
          () -> {
            Link link = new Link();
            links.putIfAbsent("a", link);
            link.protect();
          },
          () -> read(link -> assertTrue(link.secure)));
    }

    @Test
    void throughAField() throws Exception {
      both(
          () -> {
            current = new Link();
            current.connect();
          },
          () -> Optional.ofNullable(current).ifPresent(link -> assertNotNull(link.codec)));
    }

    @Test
    void byItsConstructor() throws Exception {
      both(() -> new Link(links), () -> read(link -> assertEquals(3, link.port)));
    }

    @Test
    void afterItsFlag() throws Exception {
      both(
          () -> {
            ready = true;
            answer = "yes";
          },
          () -> {
            if (ready) {
              assertEquals("yes", answer);
            }
          });
    }
  }
}
