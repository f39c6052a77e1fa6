package dev.redflag.agent.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.detectors.DetectorCatalog;
import dev.redflag.pairs.file.Pairs;
import dev.redflag.pairs.file.PairsFile;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Programs behave as they do without the agent, whichever detector runs. */
@Tag("full")
class EveryModeIT {
  private static final List<String> PROGRAMS =
      List.of("programs.Traces", "programs.Hidden", "programs.model.Proxies", "programs.Behaviour");

  private static final Map<Jdk, Outcome> PLAIN = new HashMap<>();

  @TempDir Path directory;

  /** The detectors that see every access and all synchronization. */
  static List<String> fullDetectors() {
    return List.of(DetectorCatalog.names());
  }

  static Stream<String> detectors() {
    return Stream.concat(
        fullDetectors().stream(), Stream.of("racechaser", "litehb", "datacollider", "caper"));
  }

  @ParameterizedTest
  @MethodSource("detectors")
  void programsBehaveAsWithoutTheAgent(String detector) throws IOException {
    for (Jdk jdk : Jdk.all()) {
      Outcome plain = PLAIN.computeIfAbsent(jdk, key -> run(ForkedJvm.of(key)));
      Outcome watched = run(ForkedJvm.of(jdk).agent(ForkedJvm.agentJar(), options(detector)));
      assertThat(plain.stdout()).contains("hidden\nhandle\nproxy\n").endsWith("hook\n");
      assertThat(watched.status()).as("%s: %s", jdk, watched.stderr()).isZero();
      assertThat(watched.stderr())
          .contains("to standard error")
          .doesNotContain("detection is off", "could not be instrumented");
      assertThat(withoutThreads(watched)).as("%s", jdk).isEqualTo(withoutThreads(plain));
    }
  }

  private static Outcome run(ForkedJvm jvm) {
    return jvm.classPath(ModelRun.PROGRAMS)
        .run("programs.model.Mains", PROGRAMS.toArray(String[]::new));
  }

  /** The sampling detectors have threads of their own; {@code AgentIT} compares the threads. */
  private static List<String> withoutThreads(Outcome outcome) {
    return outcome
        .stdout()
        .lines()
        .filter(line -> !line.matches("\\[.*main/main.*|\\d+ \\d+"))
        .toList();
  }

  private String[] options(String detector) throws IOException {
    String site = "programs.Behaviour.<init>(Behaviour.java)#write@6";
    String more =
        switch (detector) {
          case "racechaser", "litehb" -> ",pair=" + site + "," + site;
          case "caper" -> ",pairs=" + emptyPairs();
          default -> "";
        };
    return ("detector=" + detector + more).split(",");
  }

  private Path emptyPairs() throws IOException {
    Path file = directory.resolve("none.pairs");
    PairsFile.write(new Pairs("programs.model.Mains", List.of()), file);
    return file;
  }

  @ParameterizedTest
  @MethodSource("fullDetectors")
  void endedThreadsDoNotFillTheHeap(String detector) {
    ForkedJvm small =
        ForkedJvm.of(Jdk.running())
            .option("-Xmx48m", "-XX:+UseSerialGC")
            .classPath(ModelRun.PROGRAMS);
    Outcome outcome =
        ModelRun.of(small, directory, "ManyThreads", "detector=" + detector).outcome();
    assertThat(outcome.stdout()).isEqualTo("3000 of 3000\n");
    assertThat(outcome.stderr()).doesNotContain("memory");
  }
}
