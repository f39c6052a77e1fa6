package dev.redflag.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Batch;
import dev.redflag.testkit.jvm.CorpusProgram;
import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import dev.redflag.trace.binary.BinaryTraceReader;
import dev.redflag.trace.event.Trace;
import dev.redflag.trace.oracle.Oracle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Fast mode finds the corpus's races, and reports nothing that is not a race when sites retire. */
@Tag("full")
class FastModeIT {
  private static final int RANDOM_PROGRAMS = Integer.getInteger("redflag.programs", 40);

  @TempDir Path directory;

  static List<Jdk> jdks() {
    return Jdk.all();
  }

  /** Runs programs in fast mode, and returns how their verdicts differ from the expected ones. */
  private List<String> complaints(Jdk jdk, List<CorpusProgram> programs, String option) {
    Path json = directory.resolve("findings.json");
    Batch batch =
        Batch.run(
            ForkedJvm.of(jdk)
                .option("-XX:+UseSerialGC")
                .agent(ForkedJvm.agentJar(), "json=" + json, "mode=fast", option),
            programs,
            Corpus.CLASSES);
    List<Findings.Finding> findings = Findings.read(json).findings();
    List<String> complaints = new ArrayList<>();
    for (CorpusProgram program : programs) {
      assertThat(batch.of(program).status()).as(batch.of(program).stderr()).isZero();
      List<Findings.Finding> own =
          findings.stream().filter(f -> f.isOf(program.mainClass())).toList();
      program.complaints(own).forEach(complaint -> complaints.add(program + ": " + complaint));
    }
    return complaints;
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void everyProgramHasItsVerdict(Jdk jdk) {
    assertThat(complaints(jdk, Corpus.batchable(jdk), "budget=5%")).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void raceFreeProgramsStaySilentWhileSitesRetireAndAreRearmed(Jdk jdk) {
    List<CorpusProgram> raceFree = Corpus.batchable(jdk).stream().filter(p -> !p.races()).toList();
    assertThat(complaints(jdk, raceFree, "retireAfter=2,budget=100%")).isEmpty();
  }

  @Test
  void onRandomProgramsTheOracleAllowsEveryFinding() throws IOException {
    Path classes = RandomProgram.compile(directory, 0, RANDOM_PROGRAMS);
    Path recording = directory.resolve("trace");
    assertThat(racingPairs(classes, "prune=off,record=" + recording)).isNotEmpty();
    Trace trace = LiveOracleIT.essence(BinaryTraceReader.read(recording));
    Set<String> allowed = new TreeSet<>();
    for (Oracle.Pair pair : Oracle.races(trace).pairs()) {
      allowed.add(LiveOracleIT.pair(place(trace, pair.first()), place(trace, pair.second())));
    }

    assertThat(racingVariables(classes, "mode=fast,retireAfter=60000"))
        .isEqualTo(racingVariables(classes, "mode=precise"));
    for (int threshold : new int[] {1, 3, 10}) {
      assertThat(racingPairs(classes, "mode=fast,retireAfter=" + threshold))
          .as("threshold %d", threshold)
          .isNotEmpty()
          .isSubsetOf(allowed);
    }
  }

  private static String place(Trace trace, int event) {
    return trace.names().site(trace.events().get(event).site()).toString();
  }

  private List<Findings.Finding> runRandom(Path classes, String options) {
    Path json = directory.resolve("random.json");
    Outcome outcome =
        ForkedJvm.of(Jdk.running())
            .option("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
            .agent(ForkedJvm.agentJar(), "json=" + json, options)
            .classPath(classes)
            .run("random.Main");
    assertThat(outcome.stdout().strip()).isEqualTo("done");
    return Findings.read(json).findings();
  }

  /** Returns each variable with the name of the program in which it races. */
  private Set<String> racingVariables(Path classes, String options) {
    Set<String> variables = new TreeSet<>();
    for (Findings.Finding f : runRandom(classes, options)) {
      variables.add(
          f.accesses().get(0).stack().get(0).replaceAll("(P\\d+).*", "$1 ") + f.variable());
    }
    return variables;
  }

  private Set<String> racingPairs(Path classes, String options) {
    Set<String> pairs = new TreeSet<>();
    for (Findings.Finding f : runRandom(classes, options)) {
      pairs.add(
          LiveOracleIT.pair(
              RecordedCorpus.place(f.accesses().get(0)),
              RecordedCorpus.place(f.accesses().get(1))));
    }
    return pairs;
  }
}
