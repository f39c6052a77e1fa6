package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Failure;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the JVM and the JDK promise to a program also holds under Redflag. */
@Tag("full")
class ContractsIT {
  @TempDir static Path classes;
  @TempDir Path directory;

  @BeforeAll
  static void compile() throws IOException {
    Exploring.compile(Jdk.oldest(), "contracts", classes, classes.toString());
  }

  static List<Jdk> jdks() {
    return Jdk.all();
  }

  private Exploring user() {
    return new Exploring(Jdk.running(), directory, classes);
  }

  private static void assertPasses(Exploring user, String options, String program)
      throws IOException {
    Outcome outcome = user.explore("--seed 1 " + options, program);
    assertThat(outcome.status()).as(outcome.stderr()).isZero();
    assertThat(user.run().failures()).as(outcome.stderr()).isEmpty();
  }

  private void assertFails(String program, String text) throws IOException {
    Outcome outcome = user().explore("--seed 1", program);
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(66);
    assertThat(outcome.stderr()).contains(text);
    assertThat(user().run().failures()).singleElement().matches(Failure::replayable);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--mode=precise", "--mode=fast", "--predict --deadlocks"})
  void theDetectorKeepsNoObjectAlive(String options) {
    List<String> words = new ArrayList<>(List.of(("run " + options).split(" ", -1)));
    words.addAll(List.of("--", Jdk.running().java().toString(), "-Draces=true"));
    words.addAll(List.of("-cp", classes.toString(), "Dropped"));
    Outcome outcome = user().redflag(words.toArray(new String[0]));
    assertThat(outcome.stderr()).doesNotContain("still reachable");
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(66);
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void theSchedulerKeepsNoObjectAlive(Jdk jdk) throws IOException {
    assertPasses(new Exploring(jdk, directory, classes), "--schedules 2", "Dropped");
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void aBlockingWriteWritesEveryByte(Jdk jdk) throws IOException {
    assertPasses(new Exploring(jdk, directory, classes), "--schedules 3", "Writes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"accept", "select", "heartbeat"})
  void aClientInAnotherProcessIsServed(String how) throws Exception {
    CompletableFuture<Outcome> server =
        CompletableFuture.supplyAsync(
            () -> user().explore("--schedules 1", "Server " + how),
            task -> new Thread(task).start());
    Path port = directory.resolve("port");
    while (!Files.exists(port) && !server.isDone()) {
      LockSupport.parkNanos(10_000_000);
    }
    new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(Files.readString(port))).close();
    assertThat(server.get().status()).as(server.get().stderr()).isZero();
    assertThat(user().run().failures()).isEmpty();
    assertThat(user().run().exploration().uncontrolled()).isEqualTo(1);
  }

  @Test
  void aServerWithoutAClientIsOnlySuspected() throws IOException {
    Outcome outcome = user().explore("--schedules 1", "Server heartbeat");
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(69);
    assertThat(outcome.stderr()).contains("A client in another process could end this wait");
    assertThat(user().run().failures()).singleElement().matches(Failure::suspected);
  }

  @Test
  void aServerWhoseOwnClientIsLostHangs() throws IOException {
    assertFails("Server lostUpdate", "waits for a socket or a pipe");
  }

  @Test
  void longWorkOfEveryKindIsNoHang() throws IOException {
    assertPasses(
        user(),
        "--schedules 2",
        "LongWork linkedStack lockFreeStack permits queue lines buffer table fieldCounter"
            + " atomicCounter");
  }

  @Test
  void spinningThreadsStarveNoOtherThread() throws IOException {
    assertPasses(user(), "--schedules 2", "LongWork spinnersEndInTurn");
  }

  @Test
  void longWorkInOnlySomeSchedulesIsNoHang() throws IOException {
    assertPasses(user(), "--schedules 8", "LongWork sometimes");
    assertThat(user().run().exploration().distinct()).isGreaterThan(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"retries", "pollsNothing"})
  void aLoopThatChangesNothingHangsInEverySchedule(String name) throws IOException {
    assertFails("LongWork " + name, "at LongWork." + name);
  }

  @Test
  void aLoopThatMayBeLongWorkIsSuspected() throws IOException {
    Outcome outcome = user().explore("--for 4s", "LongWork missesItsEnd");
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(69);
    assertThat(outcome.stderr()).contains("at LongWork.missesItsEnd", "may be long work");
    assertThat(user().run().failures()).singleElement().matches(Failure::suspected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"bean atomic", "beans atomic", "factory racy"})
  void aProgramThatCannotBeRepeatedGetsANewJvmPerSchedule(String arguments) throws IOException {
    assertFails("Registers " + arguments, "lost update");
  }

  @ParameterizedTest
  @ValueSource(strings = {"bean", "beans", "port", "copy"})
  void aCorrectProgramThatRegistersSomethingPasses(String what) throws IOException {
    assertPasses(user(), "--schedules 3", "Registers " + what + " fixed");
    assertThat(user().tests())
        .singleElement()
        .matches(test -> test.schedules() == 3 && (test.reason() == null) == what.equals("port"));
  }

  @Test
  void aSchedulesClassLoaderIsNeverTheCauseOfAFailure() throws IOException {
    assertPasses(user(), "--schedules 3", "OwnLoader");
  }

  @Test
  void aProgramThatFailsInEveryLaterJvmIsNotExplored() throws IOException {
    Outcome outcome = user().explore("--seed 1", "Registers file fixed");
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(69);
    assertThat(outcome.stderr()).contains("it cannot be repeated, even in a new JVM");
    assertThat(user().run().failures()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"OPEN", "CLOSE"})
  void theHashOrderOfEnumsVariesAndReplays(String first) throws IOException {
    assertFails("EnumOrder " + first, "another order");
  }

  @ParameterizedTest
  @ValueSource(strings = {"direct", "inherited"})
  void anInterfaceWithADefaultMethodIsInitializedWithItsClass(String name) throws IOException {
    assertFails("Interfaces " + name, "waits for the initialization of");
  }

  @ParameterizedTest
  @ValueSource(strings = {"abstract", "subinterface"})
  void otherInterfacesAreInitializedOnTheirOwn(String name) throws IOException {
    assertPasses(user(), "--schedules 40", "Interfaces " + name);
    assertThat(user().run().exploration().uncontrolled()).isZero();
  }
}
