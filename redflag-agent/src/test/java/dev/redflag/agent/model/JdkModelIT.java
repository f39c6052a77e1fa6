package dev.redflag.agent.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Programs whose verdict depends on the model of the JDK, on each installed JDK. */
@ParameterizedClass
@MethodSource("dev.redflag.testkit.jvm.Jdk#all")
@Tag("oldest")
class JdkModelIT {
  private final Jdk jdk;
  @TempDir Path directory;

  JdkModelIT(Jdk jdk) {
    this.jdk = jdk;
  }

  @Test
  void connectionsOrderOnlyTheirTwoEnds() {
    ModelRun.of(jdk, directory, "Sockets")
        .provesOnly(
            "racyOtherConnection",
            "racyAgainstTheDirection",
            "racyAfterTheWrite",
            "racyOtherClient");
  }

  @Test
  void httpRequestsOrderOnlyTheirClientAndHandler() {
    ModelRun.of(jdk, directory, "Http").provesOnly("racyBetweenClients", "racyBetweenHandlers");
  }

  @Test
  void eachAwtEventCarriesItsOwnEdge() {
    ModelRun.of(jdk, directory, "EventThread")
        .provesOnly("racyAfterThePost", "racyBetweenPosters", "racyWithoutWaiting");
  }

  @Test
  void plainAccessesOfAtomicVariablesRace() {
    ModelRun.of(jdk, directory, "PlainAtomics")
        .provesOnly(
            "java.util.concurrent.atomic.AtomicInteger",
            "java.util.concurrent.atomic.AtomicLong",
            "java.util.concurrent.atomic.AtomicReference",
            "java.util.concurrent.atomic.AtomicBoolean",
            "long[]");
  }

  @Test
  void readsUnderAStampThatIsNeverValidatedRace() {
    ModelRun.of(jdk, directory, "Stamps")
        .provesOnly("racyBeforeAJoin", "racyInAField", "racyBeforeTheWriter", "racyBeforeTheExit");
  }

  @Test
  void theLockOfAStreamOrdersOnlyItsArrays() {
    ModelRun.of(jdk, directory, "InternalLocks").provesOnly("char[]");
  }

  @ParameterizedTest
  @CsvSource({
    "racechaser, direct, readDirect, <clinit>",
    "racechaser, indirect, readIndirect, assign",
    "datacollider, direct, readDirect, <clinit>"
  })
  void aReadThatWaitsForAnInitializerDoesNotRaceWithIt(
      String detector, String variant, String reader, String writer) {
    String read = "programs.model.Initializing." + reader + "(Initializing.java)#read@0";
    String write = "programs.model.Initializing$Holder." + writer + "(Initializing.java)#write@2";
    String sites = detector.equals("racechaser") ? "pair=" + read + "," + write : "sites=" + read;
    Outcome outcome =
        ForkedJvm.of(jdk)
            .classPath(ModelRun.PROGRAMS)
            .agent(
                ForkedJvm.agentJar(),
                ("detector=" + detector + "," + sites + ",budget=100%,seed=1,delay=1000")
                    .split(","))
            .run("programs.model.Initializing", variant);
    assertThat(outcome.stdout()).as(outcome.stderr()).isEqualTo("held\n");
    assertThat(outcome.stderr()).doesNotContain("DATA RACE");
  }
}
