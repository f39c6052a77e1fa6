package dev.redflag.runtime.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PlacementsTest {
  private static final int CONTAINERS = 20_000;

  @Test
  void eachOperationTakesAFewStepsHoweverManyContainersThereAre() {
    var table = new Placements();
    var pairs =
        Stream.generate(() -> new Placements.Pair(new SyncObject("alive", 0)))
            .limit(CONTAINERS)
            .toList();
    pairs.forEach(table::add);
    for (var pair : pairs) {
      assertThat(table.find(pair.container)).isSameAs(pair);
      table.remove(pair);
      assertThat(table.find(pair.container)).isNull();
    }
    assertThat(table.steps()).isLessThan(20L * CONTAINERS);
  }

  @Test
  void containersThatAreGoneTakeNoRoom() {
    var table = new Placements();
    var kept = new Placements.Pair(new SyncObject("alive", 0));
    table.add(kept);
    for (int i = 0; i < CONTAINERS; i++) {
      var container = new SyncObject("collected", 0);
      table.add(new Placements.Pair(container));
      container.clear();
    }
    assertThat(table.capacity()).isLessThan(16);
    assertThat(table.steps()).isLessThan(20L * CONTAINERS);
    assertThat(table.find(kept.container)).isSameAs(kept);
  }

  @Test
  void anElementHasOneSyncObjectPerContainerUntilItsLastRemoval() {
    Object element = new Object();
    var containers = Stream.generate(Object::new).limit(100).toList();
    var syncs = containers.stream().map(container -> Elements.place(container, element)).toList();
    assertThat(syncs).doesNotHaveDuplicates();
    for (int i = 0; i < containers.size(); i++) {
      Object container = containers.get(i);
      assertThat(Elements.place(container, element)).isSameAs(syncs.get(i));
      assertThat(Elements.remove(container, element)).isSameAs(syncs.get(i));
      assertThat(Elements.remove(container, element)).isSameAs(syncs.get(i));
      assertThat(Elements.find(container, element)).isNull();
    }
  }
}
