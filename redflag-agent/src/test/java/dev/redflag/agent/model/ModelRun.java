package dev.redflag.agent.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.Findings.Finding;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A run of a program of the package {@code programs.model} under the agent. */
record ModelRun(String program, Outcome outcome, List<Finding> findings) {
  static final Path PROGRAMS = Path.of("target/test-classes");

  /** Runs a program, which must succeed without an internal error of the agent. */
  static ModelRun of(ForkedJvm jvm, Path directory, String program, String... options) {
    Path json = directory.resolve(program + ".json");
    List<String> all = new ArrayList<>(List.of(options));
    all.add("json=" + json);
    Outcome outcome =
        jvm.agent(ForkedJvm.agentJar(), all.toArray(String[]::new))
            .run("programs.model." + program);
    assertThat(outcome.status()).as(outcome.stderr()).isZero();
    assertThat(outcome.stderr()).doesNotContain("internal error");
    return new ModelRun(program, outcome, Findings.read(json).findings());
  }

  static ModelRun of(Jdk jdk, Path directory, String program, String... options) {
    return of(ForkedJvm.of(jdk).classPath(PROGRAMS), directory, program, options);
  }

  /** The variables of the findings of a confidence, without the program's name. */
  List<String> variables(String confidence) {
    return findings.stream()
        .filter(finding -> finding.confidence().equals(confidence))
        .map(finding -> finding.variable().replace("programs.model." + program + ".", ""))
        .distinct()
        .toList();
  }

  /** Asserts that these variables have proved races and that there are no other findings. */
  void provesOnly(String... variables) {
    assertThat(variables("proved")).as(outcome.stderr()).containsExactlyInAnyOrder(variables);
    assertThat(variables("suspected")).as(outcome.stderr()).isEmpty();
  }
}
