package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Maven plugin in real builds of the sample projects. */
class MavenPluginIT {
  private static final String RACES = "com.acme.CounterTest#races";

  @Test
  @Tag("full")
  void exactlyTheRacingTestFailsAndTheFixMakesTheBuildPass() throws Exception {
    Sample shop = Maven.withPlugin("shop");
    String log = Maven.run(shop, "-T", "2", "verify").failed();
    assertThat(shop.failedTests()).containsExactly("addsConcurrently");
    String finding = log.substring(log.indexOf("WARNING: DATA RACE"), log.indexOf("Pair: "));
    assertThat(finding.lines()).hasSizeLessThan(35);
    assertThat(finding)
        .contains(
            "Variable: com.acme.Cart.total",
            "Test: com.acme.app.CartTest#addsConcurrently",
            "was submitted at:")
        .doesNotContain("startsThePool");
    assertThat(log)
        .containsPattern("CartTest.addsConcurrently:\\d+ Data race on com.acme.Cart.total")
        .containsOnlyOnce("Redflag: dependency logback-classic-1.5.18.jar has ")
        .doesNotContain("Variable: org.h2");
    assertThat(shop.namedTests(Maven.REPORT))
        .containsExactly("com.acme.app.CartTest#addsConcurrently");
    assertThat(shop.findings(Maven.REPORT, "dependency")).isNotEmpty();
    for (String report : List.of("index.html", "redflag.sarif", "redflag-junit.xml")) {
      assertThat(shop.read("target/redflag/" + report)).contains("CartTest#addsConcurrently");
    }
    assertThat(shop.read("target/redflag/redflag.sarif"))
        .contains("\"uri\": \"core/src/main/java/com/acme/Cart.java\"", "\"uri\": \"pom.xml\"");
    assertThat(shop.file("core/target/jacoco.exec")).isNotEmptyFile();

    shop.replace(
        "core/src/main/java/com/acme/Cart.java", "public void add", "public synchronized void add");
    assertThat(Maven.run(shop, "verify").passed())
        .contains("in dependencies")
        .doesNotContain("WARNING: DATA RACE");
    assertThat(shop.findings(Maven.REPORT, "project")).isEmpty();
  }

  @Test
  @Tag("full")
  void aTrimmedStackTraceStillShowsTheFinding() throws Exception {
    Sample sample = Maven.withPlugin("junit4");
    sample.replace("pom.xml", "<version>3.2.5</version>", "<version>2.22.2</version>");
    assertThat(Maven.run(sample, "test").failed()).contains("WARNING: DATA RACE", "Fix: ");

    sample.replace("pom.xml", Manual.block("README.md", "xml", "redflag-maven-plugin"), "");
    List<String> command = Maven.command("test");
    command.addAll(0, List.of(Distribution.command(), "run", "--fail-tests", "--quiet", "--"));
    String log = Execution.of(sample.directory(), Maven.ENVIRONMENT, command).log();
    assertThat(log)
        .containsSubsequence(":2.22.2:test", "WARNING: DATA RACE", "Fix: ", "BUILD FAILURE");
  }

  @Test
  @Tag("full")
  void aTaskOnASharedPoolBelongsToItsTestAlsoInParallel() throws Exception {
    Sample sample = Maven.withPlugin("parallel");
    Maven.run(sample, "test").failed();
    assertThat(sample.failedTests()).hasSize(6).allMatch(name -> name.startsWith("races"));
    assertThat(sample.namedTests(Maven.REPORT))
        .hasSize(6)
        .noneMatch(name -> name.contains("innocent"));
  }

  @Test
  @Tag("full")
  void sharedObjectsAreTheProjectsAndAreNamedByTheirFields() throws Exception {
    Sample sample = Maven.withPlugin("objects");
    String log = Maven.run(sample, "verify", "-Dredflag.failTests=false").failed();
    assertThat(sample.failedTests()).isEmpty();
    assertThat(log).contains("Redflag found 6 data races", "create one instance per call");
    assertThat(log.lines().filter(line -> line.contains("WARNING: DATA RACE"))).hasSize(6);
    assertThat(sample.findings(Maven.REPORT, "dependency")).isEmpty();
    List<JsonObject> findings = sample.findings(Maven.REPORT, "project");
    assertThat(
            findings.stream()
                .map(f -> f.getAsJsonObject("object").get("holder").getAsString())
                .distinct())
        .map(holder -> holder.replace("com.acme.build.Registry.", ""))
        .containsExactlyInAnyOrder("names", "aliases", "recent", "tags", "format", "slots");
    assertThat(sample.read("target/redflag/redflag.sarif"))
        .contains("\"uri\": \"src/main/java/com/acme/build/Registry.java\"")
        .doesNotContain("\"uri\": \"com/");
  }

  @Test
  @Tag("full")
  void aBaselineCoversKnownRacesButNotNewOnes() throws Exception {
    Sample sample = Maven.withPlugin("junit5");
    assertThat(Maven.run(sample, "verify", "redflag:baseline").passed())
        .contains(
            "[INFO] Redflag: the baseline now covers these findings",
            "the baseline is stable after 7 runs")
        .doesNotContain("[WARNING] Redflag");
    assertThat(sample.read("redflag-baseline.txt")).contains("Field com.acme.Counter.count\n");
    String counter = "src/main/java/com/acme/Counter.java";
    sample.replace(counter, "count++;", "add();\n  }\n\n  private void add() {\n    count++;");
    assertThat(Maven.run(sample, "verify").passed()).contains("Redflag: 0 findings in");
    sample.replace(counter, "int count;", "int count, calls;");
    sample.replace(counter, "count++;", "count++;\n    calls++;");
    assertThat(Maven.run(sample, "verify").failed())
        .contains("Variable: com.acme.Counter.calls")
        .doesNotContain("Variable: com.acme.Counter.count");
  }

  @Test
  @Tag("full")
  void theReadmesCommandFindsARaceWithoutAChangeToThePom() throws Exception {
    Sample sample = Sample.copy("junit5");
    sample.write(
        "src/main/java/com/acme/Ids.java",
        "package com.acme; class Ids { static int last; static int next() { return ++last; } }");
    sample.write(
        "src/test/java/com/acme/IdsTest.java",
        "package com.acme; class IdsTest { @org.junit.jupiter.api.Test void next() { Ids.next(); } }");
    String command = Manual.block("README.md", "sh", ":prepare-agent").strip() + " -Dtest=IdsTest";

    assertThat(Maven.run(sample, command.substring("mvn ".length()).split(" ", -1)).failed())
        .contains("Variable: com.acme.Ids.last", "ran as twins");
    assertThat(sample.file("target/redflag/index.html")).exists();
  }

  @Test
  @Tag("full")
  void worksFromTheCommandLineInADirectoryWithSpecialCharacters() throws Exception {
    Sample sample = Sample.copy("junit5", "it's a,b=c");
    Maven.run(sample, Maven.PLUGIN + ":prepare-agent", "test", Maven.PLUGIN + ":check").failed();
    assertThat(sample.failedTests()).containsExactly("races");
    assertThat(sample.namedTests(Maven.REPORT)).containsExactly(RACES);
    Distribution.delete(sample.file("target/redflag/index.html"));
    Maven.run(sample, Maven.PLUGIN + ":report").passed();
    assertThat(sample.read("target/redflag/index.html")).contains(RACES);
  }

  @Test
  @Tag("full")
  void checksFailsafeWithSeveralForksAndItsOwnArgLine() throws Exception {
    Sample sample = Maven.withPlugin("failsafe");
    sample.replace(
        "pom.xml", "<goal>prepare-agent</goal>", "<goal>prepare-agent-integration</goal>");
    assertThat(Maven.run(sample, "verify").failed()).contains("in 2 JVMs");
    assertThat(sample.failedTests()).containsExactly("races");
  }

  @Test
  @Tag("full")
  void findingsOfOtherSchedulesFailTheirTests() throws Exception {
    Sample sample = Maven.withPlugin("schedules");
    Maven.run(sample, "verify", "-Dredflag.predict", "-Dredflag.deadlocks", "-Dredflag.atomicity")
        .failed();
    assertThat(sample.failedTests())
        .containsExactlyInAnyOrder("hidesARace", "invertsLocks", "checksThenActs");
    assertThat(sample.namedTests(Maven.REPORT, "findings"))
        .containsExactly("com.acme.BankTest#hidesARace");
    assertThat(sample.namedTests(Maven.REPORT, "deadlocks"))
        .containsExactly("com.acme.BankTest#invertsLocks");
    assertThat(sample.namedTests(Maven.REPORT, "atomicity"))
        .containsExactly("com.acme.BankTest#checksThenActs");
  }

  @Test
  @Tag("full")
  void aJunit4TestFails() throws Exception {
    Sample sample = Maven.withPlugin("junit4");
    Maven.run(sample, "verify").failed();
    assertThat(sample.failedTests()).containsExactly("races");
    assertThat(sample.namedTests(Maven.REPORT)).containsExactly(RACES);
  }

  @Test
  @Tag("full")
  void aTestNgTestFails() throws Exception {
    Sample sample = Maven.withPlugin("testng");
    assertThat(Maven.run(sample, "verify").failed())
        .contains("Redflag found 1 data race", "Test: " + RACES);
    assertThat(sample.read("target/surefire-reports/TEST-com.acme.CounterTest.xml"))
        .contains("failures=\"1\"");
    assertThat(sample.namedTests(Maven.REPORT)).containsExactly(RACES);
  }

  @Test
  @Tag("full")
  void aRaceAfterTheLastTestFailsTheCheck() throws Exception {
    Sample sample = Maven.withPlugin("late");
    assertThat(Maven.run(sample, "verify").failed()).contains("Redflag found 1 data race");
    assertThat(sample.namedTests(Maven.REPORT))
        .containsExactly("com.acme.LateTest#leavesThreadsThatRaceWhenTheJvmEnds");
  }

  @Test
  @Tag("full")
  void theResultsStayIfTheCommandLineReachesTheTestsTwice() throws Exception {
    assertThat(Maven.run(Maven.withPlugin("late"), "test", "verify").failed())
        .contains("has already been run", "Redflag found 1 data race");
  }

  @Test
  @Tag("full")
  void theResultsStayIfAnotherPluginForksTheLifecycle() throws Exception {
    Sample sample = Maven.withPlugin("late");
    sample.replace(
        "pom.xml",
        "</plugins>",
        """
        <plugin>
          <artifactId>maven-surefire-report-plugin</artifactId>
          <version>3.2.5</version>
          <executions>
            <execution><phase>package</phase><goals><goal>report</goal></goals></execution>
          </executions>
        </plugin>
        </plugins>
        """);
    assertThat(Maven.run(sample, "verify").failed())
        .contains("has already been run", "Redflag found 1 data race");
    assertThat(Maven.run(sample, "verify", "redflag:baseline", "-Dredflag.explore=false").passed())
        .containsOnlyOnce("the baseline is stable");
    assertThat(sample.read("redflag-baseline.txt")).contains("Field com.acme.");
  }

  @Test
  @Tag("full")
  void testsThatRanUncheckedFailTheBuild() throws Exception {
    Sample sample = Maven.withPlugin("junit5");
    assertThat(Maven.run(sample, "verify", "-DforkCount=0").failed())
        .contains("but no JVM was checked");
    assertThat(Maven.run(sample, "verify", "-Dredflag.includes=org.absent").failed())
        .contains("no class was checked");
    assertThat(Maven.run(sample, "verify", "-DskipTests").passed()).contains("no test ran");
    Distribution.delete(sample.file("target/redflag"));
    assertThat(Maven.run(sample, "redflag:check").failed()).contains("but no JVM was checked");
    Maven.run(sample, "verify", "-Dredflag.skip").passed();
    assertThat(Maven.run(sample, "verify", "-Dredflag.skip=", "-DforkCount=0").failed())
        .contains("but no JVM was checked");
  }

  @Test
  @Tag("full")
  void aBuildThatCheckedNoClassFailsEvenIfItsLastModuleIsSkipped() throws Exception {
    Sample shop = Maven.withPlugin("shop");
    shop.replace(
        "app/pom.xml",
        "</project>",
        "<properties><redflag.skip>true</redflag.skip></properties></project>");
    assertThat(Maven.run(shop, "verify", "-Dredflag.includes=org.absent").failed())
        .contains("Redflag is skipped", "no class was checked");
  }

  @Test
  @Tag("full")
  void inFastModeEachTestRearmsTheProjectsSites() throws Exception {
    Sample sample = Maven.withPlugin("hot");
    assertThat(Maven.run(sample, "verify", "-Dredflag.mode=fast", "-Dredflag.budget=0").passed())
        .contains("Redflag: 0 findings", "fast mode, ");
    Maven.run(sample, "verify", "-Dredflag.mode=fast").failed();
    assertThat(sample.failedTests()).containsExactly("races");
    assertThat(sample.read("target/redflag/index.html")).contains("this run was in fast mode");
  }

  @Test
  @Tag("full")
  void aWrongOptionFailsTheBuild() throws Exception {
    Sample sample = Maven.withPlugin("junit5");
    assertThat(Maven.run(sample, "verify", "-Dredflag.detector=fasttrak").failed())
        .contains("option 'detector' is 'fasttrak'");
    assertThat(Maven.run(sample, "verify", "-Dredflag.exludes=a").failed())
        .contains("did you mean 'excludes'?");
    sample.replace(
        "pom.xml",
        "<executions>",
        "<configuration><failOm>all</failOm></configuration><executions>");
    assertThat(Maven.run(sample, "verify").failed()).contains("did you mean 'failOn'?");
  }

  @Test
  @Tag("full")
  void theJunitModuleFailsTheTestWithThePlainAgent() throws Exception {
    Sample sample = Sample.copy("junit5");
    sample.replace(
        "pom.xml",
        "<dependencies>",
        "<dependencies>" + Manual.block("docs/running.md", "xml", "redflag-junit"));
    Maven.run(sample, "test").passed();
    Maven.run(
            sample,
            "test",
            "-DargLine=\"-javaagent:" + Distribution.HOME.resolve("lib/redflag.jar") + "\"")
        .failed();
    assertThat(sample.failedTests()).containsExactly("races");
  }

  @Test
  @Tag("full")
  void theLauncherChecksTheTestsButNotMaven() throws Exception {
    Sample sample = Sample.copy("junit5");
    assertThat(Launcher.run(sample, Maven.ENVIRONMENT, Maven.command("test")).endedWith(66))
        .endsWith(" in 1 JVM; exit status 66 because a data race was found");
    assertThat(sample.namedTests(Launcher.REPORT)).containsExactly(RACES);
    assertThat(
            Launcher.run(sample, Maven.ENVIRONMENT, Maven.command("test", "-DskipTests"))
                .endedWith(69))
        .contains("no test JVM was checked");
  }
}
