// row: 65
package dev.redflag.corpus.norace.objects;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** {@code Objects} looks into nothing where both are one, or one is null or of another kind. */
public class ComparedInside {
  record Order(String name, List<String> items) {}

  static final class Basket {
    private final List<String> items;
    private final Collection<String> tags;

    Basket(List<String> items, Collection<String> tags) {
      this.items = items;
      this.tags = tags;
    }

    @Override
    public boolean equals(Object o) {
      return o instanceof Basket other
          && Objects.equals(items, other.items)
          && Objects.equals(tags, other.tags);
    }

    @Override
    public int hashCode() {
      synchronized (items) {
        return Objects.hash(items, tags == null ? 0 : 1);
      }
    }
  }

  static final List<String> shared = new ArrayList<>(List.of("a"));
  static final List<String> longer = new ArrayList<>(List.of("a", "b"));
  static final Set<String> set = new TreeSet<>(Set.of("a"));

  public static void main(String[] args) throws Exception {
    Basket one = new Basket(shared, set);
    Basket sameItems = new Basket(shared, null);
    Basket otherKind = new Basket(shared, new ArrayList<>(List.of("a")));
    Basket shorter = new Basket(new ArrayList<>(List.of("c")), null);
    Basket behind = new Basket(longer, null);
    Order order = new Order("a", shared);
    Threads.run(
        () -> {
          one.equals(one);
          one.equals(sameItems);
          sameItems.equals(one);
          one.equals(otherKind);
          shorter.equals(behind); // looks at the first element
          one.hashCode();
          synchronized (shared) {
            order.hashCode();
            order.toString();
          }
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          synchronized (shared) {
            shared.add("b");
          }
          set.add("b");
          longer.set(1, "c");
        });
  }
}
