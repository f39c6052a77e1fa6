package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The goal {@code deep} in real builds. */
@Tag("full")
class DeepBuildIT {
  private static final String NO_EXPLORATION = "-Dredflag.explore=false";

  @Test
  void itNeedsNoEditOfThePomAndItsCommandsRepeatEachBug() throws Exception {
    Sample lockers = Sample.copy("lockers");

    String log = Maven.run(lockers, Maven.PLUGIN + ":deep", NO_EXPLORATION).failed();

    assertThat(log)
        .containsSubsequence(
            "still see the repeated calls",
            "1. Harm shown: com.acme.Lockers.rent on the table rental",
            "2. Proved race: com.acme.Prices.FORMAT",
            "Redflag: 2 findings in 1 JVM");
    assertThat(lockers.namedTests(Maven.REPORT)).containsExactly("com.acme.PricesTest#showsAPrice");
    assertThat(lockers.failedTests()).isEmpty();
    String printed = log.split("Repeat: mvn ", -1)[2].lines().findFirst().orElseThrow();
    assertThat(Maven.run(lockers, printed.replace("'", "").split(" ", -1)).failed())
        .contains("Tests run: 1, Failures: 1", "Shared through: com.acme.Prices.FORMAT");
    assertThat(log).contains("redflag/deep/index.html".replace('/', File.separatorChar));
    assertThat(lockers.read("target/redflag/deep/index.html")).contains("Lockers.rent");
    assertThat(lockers.read("target/redflag/deep/answer.txt")).contains("1. Harm shown", printed);
  }

  @Test
  void oneBaselineAcceptsTheResultsOfAllSteps() throws Exception {
    Sample lockers = Maven.withPlugin("lockers");

    Maven.run(lockers, "redflag:deep", "redflag:baseline", NO_EXPLORATION).passed();

    assertThat(lockers.read("redflag-baseline.txt"))
        .contains("Rows com.acme.Lockers.rent", "Object com.acme.Prices.FORMAT");
    assertThat(Maven.run(lockers, "verify", "redflag:deep", NO_EXPLORATION).passed())
        .contains("Redflag: 0 findings in");
  }

  @Test
  void theModulesOfABuildGetOneAnswer() throws Exception {
    Sample shop = Maven.withPlugin("shop");

    String log = Maven.run(shop, "redflag:deep", "-Dredflag.total=30s").failed();

    assertThat(log)
        .containsOnlyOnce("1. Proved race: com.acme.Cart.total")
        .containsOnlyOnce("Inside dependencies, ")
        .doesNotContain("  2. Proved");
    assertThat(shop.namedTests(Maven.REPORT)).contains("com.acme.app.CartTest#addsConcurrently");
  }

  @Test
  void aMistypedExclusionRepeatsNothing() throws Exception {
    Sample lockers = Maven.withPlugin("lockers");

    assertThat(Maven.run(lockers, "redflag:deep", "-Dredflag.notRepeated=PricesTset").failed())
        .contains("'PricesTset'", "Nothing was repeated", "could not check")
        .doesNotContain("step 3 of 5", "step 4 of 5");
  }

  @Test
  void anExclusionForAModuleThatIsLeftOutNeedsItsCompiledTests() throws Exception {
    Sample shop = Maven.withPlugin("shop");
    String[] deep = {
      "redflag:deep", "-pl", "core", "-Dredflag.notRepeated=CartTest", NO_EXPLORATION
    };

    assertThat(Maven.run(shop, deep).failed())
        .contains("'CartTest'", "Nothing was repeated")
        .doesNotContain("step 4 of 5");

    Maven.run(shop, "test-compile").passed();
    assertThat(Maven.run(shop, deep).passed())
        .contains("step 4 of 5")
        .doesNotContain("Nothing was repeated");
  }

  @Test
  void anExclusionMayNameATestThatIsNotSelected() throws Exception {
    Sample lockers = Maven.withPlugin("lockers");

    assertThat(
            Maven.run(
                    lockers,
                    "redflag:deep",
                    "-Dtest=PricesTest",
                    "-Dredflag.notRepeated=LockersTest")
                .failed())
        .contains("1. Proved race: com.acme.Prices.FORMAT");
  }
}
