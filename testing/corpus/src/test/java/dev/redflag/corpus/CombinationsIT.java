package dev.redflag.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.testkit.jvm.Batch;
import dev.redflag.testkit.jvm.CorpusProgram;
import dev.redflag.testkit.jvm.Findings;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import org.jacoco.agent.rt.RT;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every program keeps its verdict under each pair of features that may be combined. By default, a
 * slice runs, which {@code corpus.seed} chooses. {@code corpus.combinations} is a regular
 * expression for the pairs that run with all programs instead.
 */
class CombinationsIT {
  private static final String SELECTED = System.getProperty("corpus.combinations", "");
  private static final long SEED = Long.getLong("corpus.seed", 1);
  private static final int PAIRS_IN_SLICE = 2;
  private static final int PROGRAMS_IN_SLICE = 30;

  /** Their verdicts depend on idioms that a misplaced hook would hide, so each slice has them. */
  private static final String IDIOMS =
      ".*(ToolCaches|MapValuesOfRecords|OptimisticSections|ComparedInside|StreamKept)";

  enum Feature {
    JACOCO_BEFORE,
    JACOCO_AFTER,
    /** The default, which only twins and JaCoCo leave on. */
    SHARING,
    TWINS,
    EXPLORATION,
    STALE_READS,
    PREDICT,
    DEADLOCKS,
    ATOMICITY,
    FAST;

    /** Returns true if this feature can run together with a later one. */
    boolean combinesWith(Feature later) {
      return switch (this) {
        case JACOCO_BEFORE -> later != JACOCO_AFTER;
        case SHARING -> later == TWINS;
        case EXPLORATION, STALE_READS, PREDICT -> later != FAST;
        default -> true;
      };
    }
  }

  /** All pairs share one class cache, so a key that omits a feature shows as a wrong verdict. */
  @TempDir static Path cache;

  @TempDir Path directory;

  static List<Set<Feature>> pairs() {
    List<Set<Feature>> pairs = new ArrayList<>();
    for (Feature one : Feature.values()) {
      for (Feature other : Feature.values()) {
        if (one.compareTo(other) < 0 && one.combinesWith(other)) {
          pairs.add(EnumSet.of(one, other));
        }
      }
    }
    if (!SELECTED.isEmpty()) {
      return pairs.stream().filter(pair -> pair.toString().matches(SELECTED)).toList();
    }
    Collections.shuffle(pairs, new Random(SEED));
    pairs.add(0, EnumSet.of(Feature.JACOCO_BEFORE, Feature.TWINS));
    return pairs.stream().distinct().limit(1 + PAIRS_IN_SLICE).toList();
  }

  private static List<CorpusProgram> programsFor(Set<Feature> features) {
    List<CorpusProgram> all = Corpus.batchable(Jdk.running());
    List<CorpusProgram> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, new Random(SEED + features.toString().hashCode()));
    List<CorpusProgram> slice =
        shuffled.subList(
            0,
            Integer.getInteger(
                "corpus.programs", SELECTED.isEmpty() ? PROGRAMS_IN_SLICE : all.size()));
    return all.stream()
        .filter(p -> slice.contains(p) || p.mainClass().matches(IDIOMS))
        // Only a repetition runs twins, and its guard refuses to start a process.
        .filter(p -> !(features.contains(Feature.TWINS) && p.mainClass().endsWith(".ProcessExit")))
        .toList();
  }

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @MethodSource("pairs")
  void everyProgramKeepsItsVerdict(Set<Feature> features) throws Exception {
    List<CorpusProgram> programs = programsFor(features);
    Path json = directory.resolve("findings.json");
    Batch batch = Batch.run(jvmWith(features, json), programs, Corpus.CLASSES);

    List<String> complaints = complaints(features, programs, batch::of, Findings.read(json));
    if (!SELECTED.isEmpty()) {
      for (CorpusProgram program : Corpus.alone(Jdk.running())) {
        Path own = directory.resolve(program + ".json");
        Outcome outcome = jvmWith(features, own).classPath(Corpus.CLASSES).run(program.mainClass());
        complaints.addAll(complaints(features, List.of(program), p -> outcome, Findings.read(own)));
      }
    }
    assertThat(complaints).as("%s", features).isEmpty();
  }

  private static List<String> complaints(
      Set<Feature> features,
      List<CorpusProgram> programs,
      Function<CorpusProgram, Outcome> outcomes,
      Findings report) {
    List<String> complaints = new ArrayList<>();
    for (CorpusProgram program : programs) {
      if (outcomes.apply(program).status() != 0) {
        complaints.add(program + " failed: " + outcomes.apply(program).stderr());
      }
      // Prediction adds the races of other schedules, which a program's header does not list.
      List<Findings.Finding> own =
          report.findings().stream()
              .filter(f -> f.isOf(program.mainClass()))
              .filter(
                  f ->
                      !features.contains(Feature.PREDICT)
                          || f.confidence().equals("proved")
                          || (!program.races() && !f.confidence().equals("suspected")))
              .toList();
      program.complaints(own).forEach(complaint -> complaints.add(program + ": " + complaint));
    }
    report.findings().stream()
        .filter(f -> programs.stream().noneMatch(program -> f.isOf(program.mainClass())))
        .forEach(f -> complaints.add("a finding of no program: " + f.variable()));
    assertThat(report.coverage().untouched())
        .allMatch(gap -> gap.reason().contains("compilers.hidden"));
    return complaints;
  }

  private ForkedJvm jvmWith(Set<Feature> features, Path json) throws Exception {
    List<String> options = new ArrayList<>(List.of("json=" + json, "quiet", "cacheDir=" + cache));
    for (Feature feature : features) {
      switch (feature) {
        case TWINS -> options.addAll(List.of("twins", "repetition"));
        // With this option, a JVM has the scheduling points even if it explores no test.
        case EXPLORATION -> options.add("in-place");
        case STALE_READS -> options.addAll(List.of("in-place", "weak-memory"));
        case PREDICT -> options.add("predict");
        case DEADLOCKS -> options.add("deadlocks");
        case ATOMICITY -> options.add("atomicity");
        case FAST -> options.add("mode=fast");
        default -> {}
      }
    }
    Path jacoco = Path.of(RT.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    ForkedJvm jvm =
        ForkedJvm.of(Jdk.running())
            .option("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
            .within(Duration.ofMinutes(15));
    if (features.contains(Feature.JACOCO_BEFORE)) {
      jvm.agent(jacoco, "output=none");
    }
    jvm.agent(ForkedJvm.agentJar(), options.stream().distinct().toArray(String[]::new));
    return features.contains(Feature.JACOCO_AFTER) ? jvm.agent(jacoco, "output=none") : jvm;
  }
}
