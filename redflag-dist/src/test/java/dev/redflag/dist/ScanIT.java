package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The scan, from the packaged command and from a Maven build with two modules. */
class ScanIT {
  /**
   * Adds a candidate whose path leads from one module of the sample {@code shop} into the other.
   */
  static Sample withCandidate(Sample shop) throws IOException {
    shop.write(
        "app/src/main/java/com/acme/app/Till.java",
        """
        package com.acme.app;
        public class Till {
          private static final com.acme.Cart CART = new com.acme.Cart();
          public void sell(int price) { CART.add(price); }
        }
        """);
    return shop;
  }

  @Test
  @Tag("full")
  void theGoalAndTheCommandFollowCallsBetweenModules() throws Exception {
    Sample shop = withCandidate(Maven.withPlugin("shop"));
    String path = "Shared through: com.acme.app.Till.CART -> com.acme.Cart.total";
    assertThat(Maven.run(shop, "redflag:scan").passed())
        .containsOnlyOnce(path)
        .doesNotContain("nothing was checked");
    assertThat(shop.read("target/redflag/redflag.sarif"))
        .contains("core/src/main/java/com/acme/Cart.java");
    List<String> command =
        List.of(
            Distribution.HOME.resolve("bin/redflag").toString(),
            "scan",
            "app/target/classes",
            "core/target/classes");
    assertThat(Execution.of(shop.directory(), Map.of(), command).passed()).contains(path);
  }

  @Test
  @Tag("full")
  void aScanKeepsEarlierRacesAndAGateScans() throws Exception {
    Sample shop = withCandidate(Maven.withPlugin("shop"));
    Maven.run(shop, "test", "-Dredflag.failTests=false").passed();
    assertThat(Maven.run(shop, "redflag:scan").passed()).doesNotContain("Variable:");
    assertThat(Maven.run(shop, "redflag:check").failed()).contains("com.acme.Cart.total");
    assertThat(Maven.run(shop, "verify", "-DskipTests", "-Dredflag.failOnCandidates").failed())
        .contains("new candidate");
  }

  @Test
  @Tag("full")
  void anAcceptedCandidateStillFailsOnceATestProvesIt() throws Exception {
    Sample shop = withCandidate(Maven.withPlugin("shop"));
    assertThat(Maven.run(shop, "redflag:scan", "-Dredflag.failOnCandidates").failed())
        .contains("new candidate");
    Maven.run(shop, "redflag:scan", "redflag:baseline").passed();
    assertThat(shop.read("redflag-baseline.txt")).contains("Candidate com.acme.Cart.total");
    assertThat(Maven.run(shop, "redflag:scan", "verify", "-Dredflag.failOnCandidates").failed())
        .contains("Variable: com.acme.Cart.total");
    assertThat(shop.read(Maven.REPORT)).contains("\"provedBy\": \"");
  }
}
