package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.report.json.JsonInput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In a real build of each popular stack, a correct test passes and a racy one fails. */
@EnabledIfSystemProperty(named = "dist.maven4", matches = ".+", disabledReason = "needs -P stacks")
class StacksIT {
  private static final String WEB_TESTS = "-Dtest=Ordinary*,Concurrent*#correctTickets";
  private static final String RACY_BEAN = "-Dtest=ConcurrentBeanTest#racyQuotes";
  private static final String TWINS = "-Dredflag.twins";
  private static final String JACOCO = "org.jacoco:jacoco-maven-plugin:0.8.14:prepare-agent";
  private static final String[] PLANTED = {
    "shop.QuoteService.served", "shop.QuoteService.prices", "shop.QuoteService.day"
  };

  @Test
  void springBoot() throws IOException {
    Sample sample = checkRaces("spring", WEB_TESTS, RACY_BEAN);
    assertThat(explore(sample, "ConcurrentBeanTest#booksSeatOnce")).contains("SeatService.book");
  }

  @Test
  void quarkusWithRestAssured() throws IOException {
    checkRaces("quarkus", WEB_TESTS, RACY_BEAN);
  }

  @ParameterizedTest
  @ValueSource(strings = {"spring", "quarkus", "micronaut"})
  void twinsFindExactlyThePlantedRacesOfASingleton(String stack) throws IOException {
    Sample sample = Maven.withPlugin(Sample.copy(stack, "stack"));

    assertRoots(sample, Maven.run(sample, "verify", "-Dtest=Ordinary*", TWINS), PLANTED);
    assertRoots(sample, runWithJacoco(sample, "-Dtest=Ordinary*", TWINS), PLANTED);
  }

  @Test
  void twinsShareServletsAndFiltersButNoTransaction() throws IOException {
    Sample sample = Maven.withPlugin("servlets");

    Execution build = Maven.run(sample, "verify", TWINS);

    assertRoots(
        sample,
        build,
        "shop.HelloServlet.name",
        "shop.CountingFilter.requests",
        "shop.OrderService.placed");
    assertThat(build.log())
        .contains("4 of 4 tests ran as twins")
        .doesNotContain("threw or blocked", "AssertionFailedError");
  }

  @Test
  void twinsShareSingleFixturesButNotTheStubsOfAContext() throws IOException {
    Sample sample = Maven.withPlugin("bank");

    Execution build = Maven.run(sample, "verify", TWINS);

    assertRoots(
        sample,
        build,
        "com.acme.db.Statements.printed",
        "com.acme.db.Statements.audited",
        "com.acme.Visits.count",
        "com.acme.Roster.members");
    assertThat(build.log())
        .contains("14 of 14 tests ran as twins", "Redflag found 3 data races")
        .doesNotContain("threw or blocked");
  }

  @Test
  void twinsRespectGlobalMocksAndKotlinsSetters() throws IOException {
    Sample sample = Maven.withPlugin("global-mocks");

    Execution build = Maven.run(sample, "verify", TWINS);

    assertRoots(sample, build, "shop.Prices.format");
    assertThat(build.log())
        .contains("1 of 3 tests ran as twins", "global mocks of MockK")
        .doesNotContain("REAL mail", "threw or blocked");
  }

  @Test
  void twinsRunInAPlatformSuiteOnMaven4AndABaselineCountsThemOnce() throws IOException {
    Sample sample = Maven.withPlugin("junit-suite");
    sample.replace("src/test/java/shop/AllTest.java", "TicketChecks", "OrdinaryChecks");
    List<String> command = maven4("verify", TWINS, "-Dredflag.threadSafe=shop.QuoteService");

    assertRoots(sample, Execution.of(sample.directory(), Maven.ENVIRONMENT, command), PLANTED);

    command.addAll(List.of("redflag:baseline", "-Dredflag.stableRuns=1"));
    assertThat(Execution.of(sample.directory(), Maven.ENVIRONMENT, command).passed())
        .contains("baseline run 2");
    assertThat(sample.read(Maven.REPORT)).contains("\"twinned\": 1,");
  }

  @Test
  void cucumber() throws IOException {
    Sample sample =
        checkRaces("cucumber", "-Dcucumber.filter.name=correct.*", "-Dcucumber.filter.name=racy.*");

    assertNotTwinned(sample, "-Dcucumber.filter.name=correct.*");
    assertBaselineCovers(sample, "-Dcucumber.filter.name=racy.*");
  }

  @Test
  void spock() throws IOException {
    Sample sample = checkRaces("spock", "-Dtest=TicketSpec", "-Dtest=QuoteSpec");

    assertThat(sample.read("target/surefire-reports/shop.QuoteSpec.txt"))
        .containsPattern("racy quotes\\(QuoteSpec.groovy:\\d");
    assertNotTwinned(sample, "-Dtest=TicketSpec");
    assertBaselineCovers(sample, "-Dtest=QuoteSpec");
  }

  @Test
  void kotest() throws IOException {
    Sample sample = checkRaces("kotest", "-Dtest=TicketTest", "-Dtest=QuoteTest");

    assertRaces(sample, Maven.run(sample, "verify", "-Dtest=CountTest"));
    assertThat(sample.read("target/surefire-reports/shop.CountTest.txt"))
        .containsPattern("racy quotes\\(ShopTest.kt:\\d");
    assertThat(JsonInput.read(sample.file(Maven.REPORT)).coverage().sharing().classes())
        .extracting(type -> type.name() + " " + type.synchronizes())
        .containsExactly("shop.Quotes false", "shop.Seats true", "shop.Tickets true");
    assertNotTwinned(sample, "-Dtest=TicketTest");
    assertBaselineCovers(sample, "-Dtest=QuoteTest");
  }

  @Test
  void aPlatformSuiteOnMaven4() throws IOException {
    Sample sample = Maven.withPlugin("junit-suite");
    List<String> command = maven4("verify");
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

  private static List<String> maven4(String... arguments) {
    List<String> command = Maven.command(arguments);
    command.set(0, Path.of(System.getProperty("dist.maven4"), "bin", "mvn").toString());
    return command;
  }

  private static void assertRoots(Sample sample, Execution build, String... roots)
      throws IOException {
    assertThat(build.failed()).contains("ran as twins");
    assertThat(sample.findings(Maven.REPORT, "project"))
        .as(build.log())
        .allMatch(finding -> finding.has("sharedThrough"))
        .extracting(finding -> finding.getAsJsonArray("sharedThrough").get(0).getAsString())
        .containsOnly(roots);
  }

  private static void assertNotTwinned(Sample sample, String tests) throws IOException {
    assertThat(Maven.run(sample, "verify", tests, TWINS).failed())
        .contains("do not support the engine of 1 test", "no test ran as twins");
  }

  private static void assertBaselineCovers(Sample sample, String tests) throws IOException {
    assertThat(
            Maven.run(sample, "verify", "redflag:baseline", tests, "-Dredflag.stableRuns=1")
                .passed())
        .contains("the baseline is stable")
        .containsPattern("reruns finished [1-9]");
    assertThat(sample.read("redflag-baseline.txt")).contains(".served");
    assertPasses(Maven.run(sample, "verify", tests));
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
    assertPasses(runWithJacoco(sample, correct));
    assertRaces(sample, runWithJacoco(sample, racy));
    assertPasses(Maven.run(sample, "verify", correct));
    assertRaces(sample, Maven.run(sample, "verify", racy));
    return sample;
  }

  private static Execution runWithJacoco(Sample sample, String... options) throws IOException {
    List<String> command = Maven.command(JACOCO, "verify");
    command.addAll(List.of(options));
    Execution build = Execution.of(sample.directory(), Maven.ENVIRONMENT, command);
    assertThat(sample.file("target/jacoco.exec")).as(build.log()).isNotEmptyFile();
    return build;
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
