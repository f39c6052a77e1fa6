package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A program is checked beside another agent. Exporters are off, and there is no network. */
@EnabledOnOs(OS.LINUX)
class OtherAgentsIT {
  private static final Path AGENTS = Path.of("target/frameworks/agents").toAbsolutePath();

  @TempDir Path directory;

  /** This is the order that {@code JAVA_TOOL_OPTIONS} gives. */
  @Test
  void worksAfterOpenTelemetry() throws IOException {
    assertChecked("opentelemetry", true);
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({
    "opentelemetry,false",
    "elastic,true",
    "elastic,false",
    "jacoco,true",
    "jacoco,false",
    "aspectj,true",
    "aspectj,false"
  })
  void worksInEitherOrder(String agent, boolean isOtherFirst) throws IOException {
    assertChecked(agent, isOtherFirst);
  }

  private void assertChecked(String agent, boolean isOtherFirst) throws IOException {
    Files.createDirectories(directory.resolve("META-INF"));
    Files.writeString(
        directory.resolve("META-INF/aop.xml"),
        """
        <aspectj>
          <aspects>
            <concrete-aspect name="programs.Precedence" precedence="*"/>
          </aspects>
          <weaver options="-Xlint:ignore"><include within="programs.*"/></weaver>
        </aspectj>
        """);
    String other =
        "-javaagent:"
            + AGENTS.resolve(agent + ".jar")
            + (agent.equals("jacoco") ? "=output=none" : "");
    ForkedJvm jvm =
        ForkedJvm.of(Jdk.running())
            .isolated()
            .in(directory)
            .within(Duration.ofMinutes(5))
            .classPath(Path.of("target/test-classes").toAbsolutePath(), directory)
            .option(
                "-XX:TieredStopAtLevel=1",
                "-Dotel.traces.exporter=none",
                "-Dotel.metrics.exporter=none",
                "-Dotel.logs.exporter=none",
                "-Delastic.apm.disable_send=true",
                "-Delastic.apm.central_config=false",
                "-Delastic.apm.cloud_provider=NONE",
                "-Delastic.apm.log_level=OFF");
    jvm =
        isOtherFirst
            ? jvm.option(other).agent(ForkedJvm.agentJar())
            : jvm.agent(ForkedJvm.agentJar()).option(other);
    Outcome outcome = jvm.run("programs.Racy");
    assertThat(outcome.stdout()).as(outcome.stderr()).isEqualTo("ran\n");
    assertThat(outcome.stderr())
        .doesNotContain("Redflag is off", "could not be instrumented", "Exception")
        .contains("Variable: programs.Racy.", "Redflag: 1 finding in programs.Racy");
  }
}
