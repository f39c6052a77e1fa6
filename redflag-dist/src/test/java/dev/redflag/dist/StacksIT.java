package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** In a real build of each popular stack, a correct test passes and a racy one fails. */
@EnabledIfSystemProperty(named = "dist.maven4", matches = ".+", disabledReason = "needs -P stacks")
class StacksIT {
  private static final String WEB_TESTS = "-Dtest=Ordinary*,Concurrent*#correctTickets";
  private static final String RACY_BEAN = "-Dtest=ConcurrentBeanTest#racyQuotes";

  @Test
  void springBoot() throws IOException {
    Sample sample = checkRaces("spring", WEB_TESTS, RACY_BEAN);
    assertThat(explore(sample, "ConcurrentBeanTest#booksSeatOnce")).contains("SeatService.book");
  }

  @Test
  void quarkusWithRestAssured() throws IOException {
    checkRaces("quarkus", WEB_TESTS, RACY_BEAN);
  }

  @Test
  void cucumber() throws IOException {
    checkRaces("cucumber", "-Dcucumber.filter.name=correct.*", "-Dcucumber.filter.name=racy.*");
  }

  @Test
  void spock() throws IOException {
    checkRaces("spock", "-Dtest=TicketSpec", "-Dtest=QuoteSpec");
  }

  @Test
  void kotest() throws IOException {
    checkRaces("kotest", "-Dtest=TicketTest", "-Dtest=QuoteTest");
  }

  @Test
  void aPlatformSuiteOnMaven4() throws IOException {
    Sample sample = Maven.withPlugin("junit-suite");
    List<String> command = Maven.command("verify");
    command.set(0, Path.of(System.getProperty("dist.maven4"), "bin", "mvn").toString());
    assertPasses(Execution.of(sample.directory(), Maven.ENVIRONMENT, command));
    sample.replace("src/test/java/shop/AllTest.java", "TicketChecks", "QuoteChecks");
    assertRaces(sample, Execution.of(sample.directory(), Maven.ENVIRONMENT, command));

    Sample seats = Sample.copy("junit-replay");
    for (String file :
        List.of("src/main/java/shop/SeatService.java", "src/test/java/shop/SeatTest.java")) {
      sample.write(file, seats.read(file));
    }
    sample.replace("src/test/java/shop/AllTest.java", "QuoteChecks", "SeatTest");
    command.addAll(List.of("-Dtest=AllTest", "-Dredflag.explore", "-Dredflag.seed=1"));
    assertThat(Execution.of(sample.directory(), Maven.ENVIRONMENT, command).failed())
        .contains("WARNING: FAILED SCHEDULE", "SeatService.book");
  }

  @Test
  void aReplayOnJunit6HasOneFailure() throws IOException {
    Sample sample = Maven.withPlugin("junit-replay");
    String replay = "-D" + ExploreTestsIT.replayIn(explore(sample, "SeatTest"));
    assertThat(Maven.run(sample, "verify", replay).failed())
        .contains("WARNING: FAILED SCHEDULE", "Tests run: 1, Failures: 1, Errors: 0")
        .doesNotContain("NullPointerException");
  }

  private static String explore(Sample sample, String test) throws IOException {
    String log =
        Maven.run(sample, "verify", "-Dtest=" + test, "-Dredflag.explore", "-Dredflag.seed=1")
            .failed();
    assertThat(log).contains("WARNING: FAILED SCHEDULE");
    return log;
  }

  private static Sample checkRaces(String name, String correct, String racy) throws IOException {
    Sample sample = Maven.withPlugin(Sample.copy(name, "stack"));
    assertPasses(Maven.run(sample, "verify", correct));
    assertRaces(sample, Maven.run(sample, "verify", racy));
    return sample;
  }

  private static void assertPasses(Execution build) {
    assertThat(build.passed()).containsPattern("Tests run: [1-9]").contains("Redflag: ");
  }

  private static void assertRaces(Sample sample, Execution build) throws IOException {
    assertThat(build.failed()).contains("WARNING: DATA RACE", "Failures: 1");
    assertThat(sample.findings(Maven.REPORT, "project"))
        .anyMatch(finding -> finding.get("variable").getAsString().endsWith(".served"));
    assertThat(sample.namedTests(Maven.REPORT))
        .isNotEmpty()
        .allMatch(test -> test.contains("racy"));
  }
}
