package dev.redflag.agent.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import dev.redflag.testkit.jvm.TestClassPath;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** JDK code uses a collection until it has finished with it, and reads the arrays that it wraps. */
class LastUsesIT {
  @TempDir Path directory;

  static List<Jdk> jdks() {
    return Jdk.all();
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void onlyWhatTheJdkStillUsesRaces(Jdk jdk) {
    Path json = directory.resolve("found.json");
    Outcome outcome =
        ForkedJvm.of(jdk)
            .option("-XX:TieredStopAtLevel=1")
            .agent(ForkedJvm.agentJar(), "json=" + json)
            .classPath(TestClassPath.withJunit())
            .run("programs.LastUses");

    assertThat(outcome.stderr()).doesNotContain("Exception in thread", "internal error");
    Map<String, List<Findings.Finding>> byMethod =
        Findings.read(json).findings().stream()
            .collect(Collectors.groupingBy(LastUsesIT::methodOf));
    assertThat(byMethod.keySet())
        .as(outcome.stderr())
        .containsExactlyInAnyOrderElementsOf(outcome.stdout().lines().toList())
        .hasSize(20);
    assertThat(byMethod.values())
        .allMatch(all -> all.stream().anyMatch(finding -> finding.confidence().equals("proved")));
    assertThat(List.of("racyInsertion", "racyInsertionOfOwnKey", "racyLookup"))
        .map(method -> byMethod.get(method).get(0).accesses().get(0).kind())
        .containsExactly("write", "write", "read");
    assertThat(outcome.stderr())
        .containsPattern(
            "Write of java.util.HashMap .*\\R.*computeIfAbsent\\R.*LastUses.racyInsertion\\(")
        .containsPattern("calling java.io.ByteArrayInputStream.read\\R.*racyRefilledBytes");
  }

  private static String methodOf(Findings.Finding finding) {
    return finding.accesses().stream()
        .flatMap(access -> access.stack().stream())
        .filter(frame -> frame.matches(".*[.$](racy|safe)[A-Z].*"))
        .map(frame -> frame.replaceAll(".*[.$]((racy|safe)[A-Za-z]+).*", "$1"))
        .findFirst()
        .orElse(finding.toString());
  }
}
