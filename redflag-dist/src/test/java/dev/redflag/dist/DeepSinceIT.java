package dev.redflag.dist;

import static dev.redflag.dist.SmallProject.Framework.JUPITER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** That the option {@code since} finds the bugs of a change, and only those. */
@Tag("full")
@ParameterizedClass
@MethodSource("dev.redflag.dist.SmallProject#tools")
class DeepSinceIT {
  private static final String SHOP =
      """
      public class Shop {
        static final Map<String, Integer> PRICES = new ConcurrentHashMap<>();
        static int refunds;
        public static int price(String item) {
          return PRICES.computeIfAbsent(item, String::length);
        }
        public static synchronized void refund() {
          refunds++;
        }
        public static void rent(int locker) {
          Db.run("merge into rental key (locker) values (" + locker + ")");
        }
      }
      """;

  private final String tool;

  DeepSinceIT(String tool) {
    this.tool = tool;
  }

  @AfterParameterizedClassInvocation
  static void stopDaemon(String tool) throws IOException {
    if (!tool.equals(SmallProject.MAVEN)) {
      GradlePluginIT.stopDaemon(tool);
    }
  }

  /** The project has an older race, on {@code Tickets.last}. */
  private SmallProject committed() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.database("create table rental (locker int)");
    project.main(SHOP);
    project.test(
        """
        class ShopTest {
          @BeforeAll static void connect() { Db.run("select 1"); }
          @Test void prices() { Tickets.next(); Shop.price("tea"); }
          @Test void rents() { Shop.rent(1); }
          @Test void adds() throws IOException { Calls.log("adds"); Sums.twice(1); }
        }
        """);
    project.commit();
    return project;
  }

  @Test
  void onlyTheChangeIsRepeatedAndListed() throws IOException {
    SmallProject project = committed();
    project.main(
        SHOP.replace("ConcurrentHashMap", "HashMap")
            .replace("synchronized ", "")
            .replace(
                "Db.run(\"merge into rental key (locker)",
                "if (Db.run(\"select count(*) from rental\") == 0) Db.run(\"insert into rental"));

    assertThat(project.run("check", "deep", "since=main").failed())
        .contains(
            "1 field of main code, and concerns 2 tests.",
            "1 changed method that writes shared state or rows, because no test reaches it: com.acme.Shop.refund.",
            "1. Harm shown: com.acme.Shop.rent on the table rental",
            "2. Proved race: com.acme.Shop.PRICES",
            "3. Likely candidate: com.acme.Shop.refunds",
            "Fix: ",
            "The change has 3 new entries.",
            "This change replaces the ConcurrentHashMap in Shop.PRICES.",
            "1 older result in the base too, which cannot fail the run: com.acme.Tickets.last")
        .doesNotContain(" 4. ");
    assertThat(project.calls()).containsExactly("adds");
    String report = project.isMaven() ? "target/redflag/" : "build/reports/redflag/";
    assertThat(project.sample.read(report + "answer.md"))
        .containsSubsequence(
            "The change has 3 new entries.",
            "This run fails, because ",
            "### 2. Proved race: `com.acme.Shop.PRICES`",
            "Fix: ",
            "### 3. Likely candidate");
    assertThat(project.sample.read(report + "redflag.sarif"))
        .contains("\"redflag-change/\"")
        .doesNotContain("Tickets.last");
  }

  @Test
  void anOlderRaceFailsNoChange() throws IOException {
    SmallProject project = committed();
    project.sample.write("README.md", "A shop.");
    assertThat(project.run("check", "deep", "since=main", "failOnCandidates=true").passed())
        .contains(
            "No main code and no test that ran has changed since main, so nothing was repeated.")
        .doesNotContain("step 3", "step 4");

    assertThat(project.run("deep", "since=mian").failed())
        .contains("'mian', which is no revision")
        .doesNotContain("step 1");
    assertThat(project.calls()).containsExactly("adds");
  }

  @Test
  void theCommandTakesTheOptionToo() throws IOException {
    assumeTrue(tool.equals(SmallProject.MAVEN));
    SmallProject project = committed();
    project.main(SHOP.replace("String::length", "name -> 1"));

    assertThat(
            project
                .paste(
                    "redflag deep --since main -- "
                        + String.join(" ", Maven.command("test", "-Dredflag.skip")))
                .passed())
        .contains("Twins finished 1 of 1 test.", "1 older result", "no new entry");

    project.main(SHOP.replace("synchronized ", ""));
    Maven.run(project.sample, "compile", "-Dredflag.skip").passed();
    assertThat(
            project.paste("redflag scan --since main --fail-on-candidates target/classes").failed())
        .contains(
            "Candidate 1: com.acme.Shop.refunds",
            "The base already has 1 likely candidate: com.acme.Tickets.last")
        .doesNotContain("Candidate 2");
  }
}
