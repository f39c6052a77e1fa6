package dev.redflag.agent.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class EscapingConstructorsIT {
  @TempDir Path directory;

  @ParameterizedTest
  @MethodSource("dev.redflag.testkit.jvm.Jdk#all")
  void lateFinalFieldsAndUnnamedClassesAreChecked(Jdk jdk) {
    Path json = directory.resolve("found.json");
    Outcome outcome =
        ForkedJvm.of(jdk)
            .agent(ForkedJvm.agentJar(), "json=" + json)
            .classPath(Path.of("target/test-classes"))
            .run("programs.EscapingConstructors");
    assertThat(Findings.read(json).findings())
        .as(outcome.stderr())
        .extracting(
            f ->
                f.variable().replaceAll(".*\\.", "") + (f.confidence().equals("proved") ? "" : "?"))
        .containsOnly(
            "racyAfterSubmit",
            "racyBeforeWrite",
            "racyInFirstChild",
            "racyInSecondChild",
            "racyInUnnamed",
            "published",
            "doubted?");
  }
}
