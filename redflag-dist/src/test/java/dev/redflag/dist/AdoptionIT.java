package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a team sees when it adds the plugin to a build that has races. */
@Tag("full")
class AdoptionIT {
  private static final String TEST = "src/test/java/com/acme/CounterTest.java";

  @Test
  void aRaceIsPrintedInFullOnceAndTheSummarySaysWhatToDo() throws Exception {
    Sample sample = Maven.withPlugin("junit5");
    sample.write(
        TEST,
        """
        package com.acme;
        class CounterTest {
          int n;
          @org.junit.jupiter.api.RepeatedTest(20) void races() throws Exception {
            Thread t = new Thread(() -> n = 1);
            t.start(); n = 2; t.join();
          }
        }
        """);
    String passing = Maven.run(sample, "verify", "-Dredflag.failOn=main").passed();
    assertThat(passing).contains("1 in test code does not fail the run");
    assertThat(sample.read(Maven.REPORT)).contains("\"scope\": \"test\"");

    String log = Maven.run(sample, "verify").failed();
    assertThat(log)
        .containsOnlyOnce("WARNING: DATA RACE")
        .contains(
            "Failures: 20", "Redflag found 1 data race, 1 test:", "mvn verify redflag:baseline");
    assertThat(log.lines().count() - passing.lines().count()).isLessThan(150);
  }

  @ParameterizedTest
  @CsvSource({
    "junit5,org.junit.jupiter.api.Test",
    "junit4,org.junit.Test",
    "testng,org.testng.annotations.Test"
  })
  void testsAreSkippedAndAFailureWithoutAFindingGetsAHint(String name, String annotation)
      throws Exception {
    Sample sample = Maven.withPlugin(name);
    sample.replace(
        "pom.xml",
        "<dependencies>",
        "<dependencies>" + Manual.block("docs/running.md", "xml", "redflag-junit"));
    sample.write(
        TEST,
        """
        package com.acme;
        public class CounterTest {
          @TEST @dev.redflag.junit.DisabledUnderRedflag public void annotated() { throw new Error(); }
          @TEST public void named() { throw new Error(); }
          @TEST public void slow() { throw new AssertionError("too slow"); }
        }
        """
            .replace("TEST", annotation));
    assertThat(Maven.run(sample, "verify", "-Dredflag.disabledTests=CounterTest#nam*").failed())
        .contains("Failures: 1, Errors: 0, Skipped: 2", "; 2 tests skipped")
        .containsOnlyOnce("CounterTest#slow failed without a finding");
  }

  @Test
  void apacheRatAcceptsTheBaseline() throws Exception {
    Sample sample = Maven.withPlugin("junit5");
    Maven.run(sample, "verify", "redflag:baseline", "-Dredflag.stableRuns=0").passed();
    sample.replace(
        "pom.xml",
        "</plugins>",
        "<plugin><groupId>org.apache.rat</groupId><artifactId>apache-rat-plugin</artifactId><version>0.16.1</version><configuration><excludes><exclude>pom.xml</exclude><exclude>*.gradle</exclude><exclude>src/**</exclude></excludes></configuration></plugin></plugins>");
    assertThat(Maven.run(sample, "apache-rat:check").passed()).contains("generated: 1");
  }
}
