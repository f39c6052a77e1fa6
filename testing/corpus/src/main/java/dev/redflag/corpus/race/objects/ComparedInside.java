// row: 65
// variable: java.util.ArrayList
// variable: java.util.HashMap
// variable: java.util.HashSet
// variable: java.util.TreeSet
package dev.redflag.corpus.race.objects;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Objects that hold collections are compared, hashed and shown, by {@code Objects} or as records.
 */
public class ComparedInside {
  static final class Order {
    private final String name;
    private final List<String> items;
    private final Map<String, String> notes;

    Order(String name, List<String> items, Map<String, String> notes) {
      this.name = name;
      this.items = items;
      this.notes = notes;
    }

    Map<String, String> notes() {
      return notes;
    }

    @Override
    public boolean equals(Object o) {
      return o instanceof Order other
          && Objects.equals(name, other.name)
          && Objects.equals(items, other.items) // label: compared
          && Objects.equals(notes, other.notes()); // label: got
    }

    @Override
    public int hashCode() {
      return Objects.hash(name, items, 1); // label: several
    }
  }

  record Hashed(String name, Set<String> tags) {} // label: hashed

  record Shown(String name, Object tags) {} // label: shown

  static final Set<String> alone = new HashSet<>(Set.of("a"));
  static final List<String> mine = new ArrayList<>(List.of("a"));
  static final List<String> theirs = new ArrayList<>(List.of("a"));
  static final Map<String, String> notes = new HashMap<>();
  static final List<String> several = new ArrayList<>();
  static final Set<String> hashed = new TreeSet<>();
  static final Set<String> shown = new HashSet<>(Set.of("a"));

  public static void main(String[] args) throws Exception {
    Order one = new Order("a", mine, new HashMap<>());
    Order other = new Order("a", theirs, notes);
    Order third = new Order("a", several, null);
    Hashed record = new Hashed("a", hashed);
    Shown text = new Shown("a", shown);
    Threads.run(
        () -> {
          one.equals(other);
          third.hashCode();
          Objects.hashCode(alone); // label: alone
          record.hashCode();
          text.toString();
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          mine.set(0, "b"); // race with: compared
          theirs.add("b"); // race with: compared
          notes.put("a", "b"); // race with: got
          several.add("b"); // race with: several
          alone.add("b"); // race with: alone
          hashed.add("b"); // race with: hashed
          shown.add("b"); // race with: shown
        });
  }
}
