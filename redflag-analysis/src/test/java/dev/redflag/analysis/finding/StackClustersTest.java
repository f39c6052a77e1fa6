package dev.redflag.analysis.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.Races;
import java.util.List;
import org.junit.jupiter.api.Test;

class StackClustersTest {
  @Test
  void warningsOnTheSamePathsFormOneCluster() {
    List<RaceGroup> groups =
        RaceGroup.of(
            List.of(
                Races.onField("a.Cart.items", "a.Cart.add", "a.Cart.total"),
                Races.onField("a.Log.size", "a.Log.write", "a.Log.flush"),
                Races.onField("a.Cart.sum", "a.Cart.total", "a.Cart.add"),
                Races.onField("a.Cart.owner", "a.Cart.add", "a.Session.close")));

    assertThat(
            StackClusters.of(groups).stream()
                .map(cluster -> cluster.stream().map(group -> group.lead().variable()).toList()))
        .containsExactly(
            List.of("a.Cart.items", "a.Cart.sum"), List.of("a.Log.size"), List.of("a.Cart.owner"));
  }
}
