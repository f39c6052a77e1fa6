package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Builds that reach their tests more than once. */
@Tag("full")
class MavenRepeatedPhasesIT {
  private static final String EXECUTIONS =
      "<plugin><artifactId>maven-surefire-plugin</artifactId><version>3.5.4</version><executions><execution><id>again</id><goals><goal>test</goal></goals><configuration>%s</configuration></execution></executions></plugin>";

  private static SmallProject project(String executions) throws Exception {
    SmallProject project = new SmallProject(SmallProject.MAVEN, SmallProject.Framework.JUPITER);
    project.configure(executions, "");
    project.test(
        "class MailTest { @Test void sends() throws Exception { Calls.log(\"mail\"); Sums.twice(1); } }");
    return project;
  }

  @ParameterizedTest
  @CsvSource({"'', 1", "<skipTests>false</skipTests>, 1", "<argLine>-Dlocale=de</argLine>, 2"})
  void anExecutionRunsAgainOnlyIfItWouldWithoutThePlugin(String configuration, int runs)
      throws Exception {
    SmallProject project = project(EXECUTIONS.formatted(configuration));

    project.run("verify", "skip=true").passed();
    assertThat(project.calls()).hasSize(runs);
    assertThat(project.run("verify").passed()).contains("Redflag");
    assertThat(project.calls()).hasSize(2 * runs);
  }

  @Test
  void deepRunsAnEqualExecutionOnce() throws Exception {
    assertThat(project(EXECUTIONS.formatted("")).run("deep", "total=1m").passed())
        .containsOnlyOnce("Running com.acme.MailTest");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"test clean verify", "test clean redflag:check", "test clean clean test verify"})
  void aRaceOutlivesClean(String phases) throws Exception {
    assertThat(Maven.run(Maven.withPlugin("late"), phases.split(" ", -1)).failed())
        .contains("Redflag found 1 data race");
  }

  @Test
  void aBuildThatDeletesTheResultsInAnotherWayFails() throws Exception {
    SmallProject project =
        project(
            "<plugin><artifactId>maven-antrun-plugin</artifactId><version>3.1.0</version><executions><execution><phase>package</phase><goals><goal>run</goal></goals><configuration><target><delete dir='target'/></target></configuration></execution></executions></plugin>");

    assertThat(project.run("verify").failed()).contains("Redflag has lost the results");
  }
}
