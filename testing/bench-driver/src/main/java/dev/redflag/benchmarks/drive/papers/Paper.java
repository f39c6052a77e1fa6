package dev.redflag.benchmarks.drive.papers;

import dev.redflag.benchmarks.drive.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The experiments, and their defaults for a full run and for {@code --quick}. */
public enum Paper {
  FASTTRACK(
      "--detectors empty,eraser,multirace,goldilocks,basicvc,djit,fasttrack",
      "--quick --warm-up 8000 --measure 1000 grande classic",
      "--warm-up 300 raja tsp"),
  RACETRACK(
      "--detectors racetrack:lockset,racetrack:threadset,racetrack",
      "--quick --warm-up 2500 --warm-up-real 7000 --measure 2000 hedc jbb tsp h2 luindex",
      "hedc tsp"),
  MULTIRACE(
      "--detectors " + MultiRacePaper.GRANULARITIES,
      "--quick --warm-up 3000 --measure 1000 crypt lufact moldyn series sor sparse",
      "--warm-up 300 --measure 300 sor"),
  DATACOLLIDER(
      "--detectors " + DataColliderPaper.BOTH_CHOICES,
      "--quick --warm-up 3000 --warm-up-real 12000 --measure 7000 jbb tsp h2",
      "--warm-up 2000 --measure 2000 jbb"),
  CAPER(
      "--detectors caper",
      "--quick --warm-up 1500 --warm-up-real 7000 --measure 2000 raytracer hedc jbb tsp xalan",
      "tsp"),
  /** The option {@code --counts}, a part of FastTrack's experiment. */
  COUNTS(
      "--detectors eraser,multirace,goldilocks,basicvc,djit,fasttrack",
      "--quick --timeout 600 grande classic real numeric suites racy",
      "grande classic"),
  /** The option {@code --sampling}, a part of DataCollider's experiment. */
  SAMPLING(
      "--detectors " + DataColliderPaper.RATES,
      "--timeout 600 jbb hedc h2 netty",
      "jbb hedc h2 netty");

  private final String full;
  private final String quick;

  Paper(String common, String full, String quick) {
    this.full = "--timeout 120 " + common + " " + full;
    this.quick = "--timeout 120 " + common + " " + quick;
  }

  /** Returns the paper that {@code --paper} names. */
  public static Paper named(String name) throws UsageException {
    List<String> names =
        Stream.of(FASTTRACK, RACETRACK, MULTIRACE, DATACOLLIDER, CAPER).map(Paper::label).toList();
    if (!names.contains(name)) {
      throw new UsageException(
          "--paper needs one of " + String.join(", ", names) + ", not '" + name + "'");
    }
    return valueOf(name.toUpperCase(Locale.ROOT));
  }

  /** Runs the experiment, prints and saves its results, and returns the exit status. */
  public int run(List<String> words, Path root)
      throws IOException, InterruptedException, UsageException {
    Experiment experiment = experiment(words, root);
    switch (this) {
      case FASTTRACK -> FastTrackPaper.run(experiment);
      case COUNTS -> FastTrackPaper.runCounts(experiment);
      case RACETRACK -> RaceTrackPaper.run(experiment);
      case MULTIRACE -> MultiRacePaper.run(experiment);
      case DATACOLLIDER, SAMPLING -> DataColliderPaper.run(experiment);
      case CAPER -> CaperPaper.run(experiment);
    }
    String check = "With --quick, the figures only show that the experiment works.\n\n";
    return experiment.finish(
        "# " + label() + "\n\n" + (words.contains("--quick") ? check : ""), System.out);
  }

  Experiment experiment(List<String> words, Path root) throws UsageException {
    boolean isQuick = words.contains("--quick");
    // The class cache shortens the start of each JVM, which is not measured.
    String cache = words.stream().anyMatch(w -> w.contains("cache=")) ? "" : " --switches cache=on";
    Path directory =
        root.resolve("testing/benchmarks/target/papers/" + label() + (isQuick ? "-quick" : ""));
    return new Experiment((isQuick ? quick : full) + cache, words, root, directory);
  }

  private String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
