package dev.redflag.agent.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import dev.redflag.testkit.jvm.TestClassPath;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A call with a callback uses its collection until it returns. */
@ParameterizedClass
@MethodSource("jdks")
class CallbacksIT {
  private final Jdk jdk;
  @TempDir Path directory;

  private List<String> calls = List.of();

  CallbacksIT(Jdk jdk) {
    this.jdk = jdk;
  }

  static List<Jdk> jdks() {
    return Jdk.all();
  }

  /** Returns each finding as its confidence and the name of its call. */
  private List<String> racesOf(String... arguments) {
    Path json = directory.resolve("found.json");
    Outcome outcome =
        ForkedJvm.of(jdk)
            .option("-XX:TieredStopAtLevel=1")
            .agent(ForkedJvm.agentJar(), "json=" + json)
            .classPath(TestClassPath.withJunit())
            .run("programs.Callbacks", arguments);
    assertThat(outcome.stderr()).doesNotContain("Exception in thread", "internal error");
    calls = outcome.stdout().lines().toList();
    assertThat(calls).isNotEmpty();
    return Findings.read(json).findings().stream()
        .map(
            finding ->
                finding.confidence()
                    + finding
                        .accesses()
                        .get(0)
                        .stack()
                        .get(0)
                        .replaceAll(".*\\$(\\w+)\\$.*", " $1"))
        .distinct()
        .toList();
  }

  private void assertEachCallRaces(String... arguments) {
    assertThat(racesOf(arguments))
        .containsExactlyInAnyOrderElementsOf(calls.stream().map(call -> "proved " + call).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"start", "monitor"})
  void aChangeDuringTheCallRacesAlthoughALockOrdersItsEnds(String order) {
    assertEachCallRaces(order);
  }

  @ParameterizedTest
  @Tag("full")
  @ValueSource(strings = {"lock", "submit"})
  @Tag("gate")
  void neitherAnotherLockNorAHandOverWithoutAWaitHelps(String order) {
    assertEachCallRaces(order, "computeIfAbsent", "compute", "forEach", "sort", "stream");
  }

  @Test
  @Tag("full")
  @Tag("gate")
  void anAtomicCounterDoesNotExcuseAConcurrentModification() {
    assertEachCallRaces("counter", "computeIfAbsent", "forEach", "sort", "stream");
  }

  @ParameterizedTest
  @ValueSource(strings = {"future", "wait"})
  void aCallbackMayHandTheCollectionOverAndWait(String order) {
    assertThat(racesOf(order)).isEmpty();
  }

  @ParameterizedTest
  @Tag("full")
  @ValueSource(strings = {"join", "latch", "flag", "mailbox", "condition"})
  @Tag("gate")
  void anyKindOfWaitWillDo(String order) {
    assertThat(racesOf(order)).isEmpty();
  }

  @Test
  void whatTheCallDoesNotUseAgainMayChange() {
    assertThat(racesOf("submit", "element", "otherKey", "sortedStream")).isEmpty();
  }

  @Test
  @Tag("full")
  @Tag("gate")
  void aChangedElementOfATraversalIsOnlySuspected() {
    assertThat(racesOf("monitor", "element", "otherKey", "sortedStream"))
        .containsExactly("suspected element");
  }
}
