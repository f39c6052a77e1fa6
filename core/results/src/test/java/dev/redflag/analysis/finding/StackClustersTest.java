package dev.redflag.analysis.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.Races;
import java.util.ArrayList;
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

  private static Finding warning(String variable, String method) {
    Finding race = Races.onField(variable, method, method);
    return new Finding(
        race.id(),
        variable,
        race.kind(),
        -1,
        Finding.Confidence.SUSPECTED,
        0,
        "no common lock",
        race.raceClass(),
        null,
        0,
        1,
        null,
        false,
        race.current(),
        race.earlier(),
        race.context());
  }

  @Test
  void warningsInsideAFrameworkAreClusteredByItsFrames() {
    String recycle = "org.apache.coyote.Request.recycle";

    assertThat(
            StackClusters.of(
                RaceGroup.of(List.of(warning("a.B.x", recycle), warning("a.B.y", recycle)))))
        .hasSize(1);
  }

  @Test
  void afterTenWarningsOnlyNewClustersAndProvedRacesAreShown() {
    List<Finding> findings = new ArrayList<>();
    for (int i = 0; i < 500; i++) {
      findings.add(warning("a.Pool.field" + i, "a.Pool.recycle"));
    }
    findings.add(warning("a.Log.size", "a.Log.write"));
    findings.add(Races.onField("a.Pool.proved", "a.Pool.recycle", "a.Pool.recycle"));

    assertThat(StackClusters.unfolded(RaceGroup.of(findings)))
        .extracting(group -> group.lead().variable())
        .hasSize(12)
        .endsWith("a.Pool.field9", "a.Log.size", "a.Pool.proved");
  }
}
