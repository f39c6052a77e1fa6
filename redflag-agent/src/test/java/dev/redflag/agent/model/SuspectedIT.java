package dev.redflag.agent.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Jdk;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** A race is suspected, with its cause, where the model may lack the edge that orders it. */
@ParameterizedClass
@MethodSource("dev.redflag.testkit.jvm.Jdk#all")
class SuspectedIT {
  private static final Pattern SCENARIO = Pattern.compile("lambda\\$((suspected|racy)\\w+)\\$");

  private final Jdk jdk;
  @TempDir Path directory;

  SuspectedIT(Jdk jdk) {
    this.jdk = jdk;
  }

  @Test
  void anUnmodelledCallCastsDoubtOnlyIfItLiesBetweenTheAccesses() {
    ModelRun run = ModelRun.of(jdk, directory, "Unmodelled");
    // Newer JDKs guard a process by a ReentrantLock, which orders these accesses.
    assertThat(run.variables("suspected").contains("process")).isEqualTo(jdk.feature() == 17);
    assertThat(run.variables("suspected"))
        .filteredOn(variable -> !variable.equals("process"))
        .containsExactlyInAnyOrder(
            "pipe",
            "datagram",
            "unixDomain",
            "fileLock",
            "selector",
            "relayed",
            "notified",
            "listener",
            "switchPoint");
    assertThat(run.variables("proved"))
        .containsExactlyInAnyOrder(
            "racyOtherSelector",
            "racyAfterTheCall",
            "racyWithoutACounterpart",
            "racyBesideOtherThreads",
            "racyTheSecondTime");
    assertThat(run.outcome().stderr().replaceAll("\\s+", " "))
        .contains("a call of java.nio.channels.Selector.select,", "a call on a Pipe");
  }

  @Test
  void anApproximateModelCastsDoubtOnlyWhereItMayBeWrong() {
    ModelRun run = ModelRun.of(jdk, directory, "Approximate");
    assertThat(scenarios(run, "suspected"))
        .containsExactlyInAnyOrder(
            "suspectedListElements",
            "suspectedWords",
            "suspectedWeakValues",
            "suspectedOpaqueKeys",
            "suspectedParts",
            "suspectedPutAll",
            "suspectedAccessOrder",
            "suspectedFinalArray",
            "suspectedInheritedFinal",
            "suspectedSecondValidation");
    assertThat(scenarios(run, "proved"))
        .containsExactlyInAnyOrder(
            "racyListElement",
            "racyWord",
            "racyWeakKeys",
            "racyOpaqueKey",
            "racyPutAll",
            "racyAccessOrder",
            "racyPlainArray");
  }

  /** The methods of the program whose threads have findings of a confidence. */
  private static List<String> scenarios(ModelRun run, String confidence) {
    return run.findings().stream()
        .filter(finding -> finding.confidence().equals(confidence))
        .map(finding -> SCENARIO.matcher(finding.accesses().get(0).stack().toString()))
        .map(matcher -> matcher.find() ? matcher.group(1) : "no scenario")
        .distinct()
        .toList();
  }
}
