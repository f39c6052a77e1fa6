package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Maven builds of unusual shapes, none of which may pass or look clean unless it was checked. */
@Tag("full")
class MavenShapesIT {
  private static final String SARIF = "target/redflag/redflag.sarif";

  @Test
  void aPartialBuildHasNoCleanSarifAndAnInstalledModuleIsProjectCode() throws Exception {
    Sample sample = Maven.withPlugin("meter");
    Maven.run(sample, "-f", "../parent/pom.xml", "install").passed();
    assertThat(Maven.run(sample, "install", "-pl", "core", "-am").passed())
        .contains("not all tests ran in meter-app");
    assertThat(sample.file(SARIF)).doesNotExist();

    Maven.run(sample, "verify", "-pl", "app").failed();
    assertThat(sample.failedTests()).containsExactly("races");
    assertThat(sample.read("app/" + SARIF)).contains("\"executionSuccessful\": false");

    assertThat(Maven.run(sample, "verify", "-f", "app/pom.xml").failed())
        .contains("Redflag found 1 data race");
  }

  @Test
  void aModuleWithABuildExtensionSharesTheReportAndExtendsAUtf16Baseline() throws Exception {
    Sample sample = Maven.withPlugin("meter");
    sample.replace(
        "app/pom.xml",
        "</project>",
        "<build><extensions><extension><groupId>kr.motd.maven</groupId><artifactId>os-maven-plugin</artifactId><version>1.7.1</version></extension></extensions></build></project>");
    assertThat(Maven.run(sample, "verify").failed()).containsOnlyOnce("Redflag report: ");
    assertThat(sample.findings(Maven.REPORT, "project")).hasSize(1);
    assertThat(sample.read(SARIF)).contains("\"executionSuccessful\": true");

    Maven.run(sample, "package", "-DskipTests").passed();
    assertThat(sample.file(SARIF)).doesNotExist();

    Path baseline = sample.file("redflag-baseline.txt");
    Files.writeString(baseline, "Field a.Old.x\r\n", StandardCharsets.UTF_16);
    Maven.run(sample, "verify", "redflag:baseline", "-Dredflag.stableRuns=0").passed();
    assertThat(Files.readString(baseline, StandardCharsets.UTF_16))
        .isEqualTo("Field a.Old.x\r\nField com.acme.Meter.total\r\n");
  }

  @Test
  void scalaTestsPluginIsChecked() throws Exception {
    Sample sample = Maven.withPlugin(Sample.copy("junit4", "scalatest"));
    sample.replace(
        "pom.xml",
        "<dependencies>",
        "<dependencies><dependency><groupId>org.scalatestplus</groupId><artifactId>junit-4-13_2.13</artifactId><version>3.2.19.0</version><scope>test</scope></dependency>");
    sample.replace(
        "pom.xml",
        "</plugins>",
        "<plugin><groupId>org.scalatest</groupId><artifactId>scalatest-maven-plugin</artifactId><version>2.2.0</version><configuration><skipTests>false</skipTests><jUnitClasses>com.acme.CounterTest</jUnitClasses></configuration><executions><execution><goals><goal>test</goal></goals></execution></executions></plugin></plugins>");
    Maven.run(sample, "verify", "-DskipTests").failed();
    assertThat(sample.findings(Maven.REPORT, "project")).isNotEmpty();
  }

  @Test
  void aRunnerThatCannotBeCheckedFailsTheBuild() throws Exception {
    Sample sample = Maven.withPlugin("junit4");
    sample.replace(
        "pom.xml",
        "</plugins>",
        "<plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.5.0</version><configuration><executable>java</executable><classpathScope>test</classpathScope><arguments><argument>-cp</argument><classpath/><argument>org.junit.runner.JUnitCore</argument><argument>com.acme.CounterTest</argument></arguments></configuration><executions><execution><phase>test</phase><goals><goal>exec</goal></goals></execution></executions></plugin></plugins>");
    assertThat(Maven.run(sample, "verify", "-DskipTests").failed())
        .contains("tests ran (exec-maven-plugin in junit4), but no JVM was checked");
  }

  @Test
  void aTestJvmThatTimesOutMakesTheRunIncomplete() throws Exception {
    Sample sample = Maven.withPlugin("junit5");
    sample.write(
        "src/test/java/com/acme/CounterTest.java",
        "package com.acme; class CounterTest { @org.junit.jupiter.api.Test void hangs() throws Exception { Thread.currentThread().join(); } }");
    assertThat(
            Maven.run(sample, "verify", "-Dmaven.test.failure.ignore", "-Dsurefire.timeout=6")
                .failed())
        .contains("1 test JVM timed out");
  }

  @Test
  void aFlagThatStopsTheTestJvmIsNamed() throws Exception {
    Sample sample = Maven.withPlugin(Sample.copy("junit5", "archive"));
    assertThat(Maven.run(sample, "verify", "-DargLine=-XX:ArchiveClassesAtExit=a.jsa").failed())
        .contains("an agent and -XX:ArchiveClassesAtExit");
  }

  @Test
  void skipTakesTheValuesOfOtherFlags() throws Exception {
    Sample sample = Maven.withPlugin("junit5");
    sample.replace(
        "pom.xml", "<executions>", "<configuration><skip>yes</skip></configuration><executions>");
    assertThat(Maven.run(sample, "initialize").passed()).contains("Redflag is skipped");
    sample.replace("pom.xml", ">yes<", ">maybe<");
    assertThat(Maven.run(sample, "initialize").failed()).contains("option 'skip' is 'maybe'");
  }
}
