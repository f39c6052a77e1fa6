package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.Kernels;
import dev.redflag.benchmarks.drive.features.FeatureBench;
import dev.redflag.benchmarks.drive.papers.Paper;
import dev.redflag.benchmarks.drive.suites.ScanBench;
import dev.redflag.benchmarks.drive.suites.SuiteBench;
import dev.redflag.benchmarks.hooks.HookBench;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

/** The driver behind {@code ./bench}: runs the mode that the command line selects. */
public final class Bench {
  private static final String MODES =
      "--(paper|counts|sampling|hooks|whole|suites|compare|prediction|budget|explore"
          + "|scan|features|growth|pauses|recall|profile|windows)";

  /** Measures one program, and prints its lines of a table. */
  interface ProgramTask {
    void run(String program)
        throws IOException, InterruptedException, UsageException, Fork.FailedException;
  }

  private Bench() {}

  /** Runs the driver and ends the JVM with its status. */
  public static void main(String[] args) throws Exception {
    int status;
    try {
      status = run(List.of(args), Path.of(System.getProperty("redflag.root", ".")));
    } catch (UsageException | Fork.FailedException | IOException e) {
      System.err.println("bench: " + (e instanceof FileSystemException ? e : e.getMessage()));
      status = e instanceof UsageException usage ? usage.status() : 1;
    }
    System.exit(status);
  }

  static int run(List<String> args, Path root) throws Exception {
    List<String> words = new ArrayList<>();
    args.forEach(arg -> words.addAll(List.of(arg.split("(?<=^--paper)=", 2))));
    boolean help = words.contains("--help") || words.contains("-h");
    if (help || words.contains("--list")) {
      System.out.print(help ? BenchOptions.HELP : Kernels.list());
      return 0;
    }
    String mode = words.stream().filter(word -> word.matches(MODES)).findFirst().orElse("");
    if (!mode.matches("--windows|--budget")
        && words.stream().anyMatch(w -> w.startsWith("--drawn"))) {
      throw new UsageException("--drawn requires --windows or --budget");
    }
    int at = words.indexOf(mode);
    words.removeIf(mode::equals);
    return switch (mode) {
      case "--paper" -> Paper.named(at < words.size() ? words.remove(at) : "").run(words, root);
      case "--counts" -> Paper.COUNTS.run(words, root);
      case "--sampling" -> Paper.SAMPLING.run(words, root);
      case "--hooks" -> hooks(BenchOptions.parse("", words, root));
      case "--suites" -> SuiteBench.run(words, root, System.out) ? 0 : 1;
      case "--compare" -> CompareBench.run(words, root, System.out);
      case "--prediction" -> PredictionBench.run(words, root, System.out);
      case "--budget" -> BudgetBench.run(words, root, System.out);
      case "--explore" -> ExploreBench.run(root, System.out);
      case "--scan" ->
          ScanBench.run(
              root,
              CompareBench.takeBuilds(words).stream().map(Path::toAbsolutePath).findFirst(),
              System.out);
      case "--features" -> FeatureBench.run(words, root, System.out);
      case "--growth" -> GrowthBench.run(root, System.out);
      case "--pauses" -> PauseBench.run(root, System.out);
      case "--recall" -> RecallBench.run(words, root, System.out);
      case "--profile" -> ProfileBench.run(words, root, System.out);
      case "--windows" -> WindowBench.run(words, root, System.out);
      case "--whole" -> {
        BenchOptions options = WholeBench.options(words, root);
        yield report(new TimingBench(options).measureProcesses(root), options);
      }
      default -> {
        BenchOptions options = BenchOptions.parse("", words, root);
        yield options.proved() > 0
            ? Proved.run(options)
            : report(new TimingBench(options).measureRounds(), options);
      }
    };
  }

  /** Runs a task for each program, also after a failure, and returns the exit status. */
  static int forEach(List<String> programs, ProgramTask task)
      throws IOException, InterruptedException, UsageException {
    int status = 0;
    for (String program : programs) {
      try {
        task.run(program);
      } catch (Fork.FailedException e) {
        System.out.println(program + " failed: " + e.getMessage());
        status = 1;
      }
    }
    return status;
  }

  /** The micro-benchmarks of the hooks; status 1 where a hook allocates. */
  private static int hooks(BenchOptions options) throws Exception {
    if (options.detectors().isEmpty()) {
      throw new UsageException("--hooks needs a detector and the agent");
    }
    int allocating = 0;
    for (DetectorSpec detector : options.detectors()) {
      System.out.println(detector.label());
      String agent = detector.agentFlag(options.agent(), options.switches());
      allocating += HookBench.run(Path.of(options.java()), agent, options.size());
    }
    return allocating == 0 ? 0 : 1;
  }

  private static int report(Results results, BenchOptions options) throws IOException {
    System.out.print(TextTable.of(results));
    if (options.json() != null) {
      Files.writeString(
          options.json(),
          JsonResults.of(results, options, jdkVersion(options.jdk().resolve("release"))));
    }
    if (options.svg() != null) {
      Files.writeString(options.svg(), SvgChart.of(results));
    }
    if (options.markdown() != null) {
      Files.writeString(options.markdown(), MarkdownTable.of(results, options));
    }
    return results.failures().isEmpty() ? 0 : 1;
  }

  private static String jdkVersion(Path release) throws IOException {
    Properties jdk = new Properties();
    jdk.load(new StringReader(Files.isReadable(release) ? Files.readString(release) : ""));
    return jdk.getProperty("JAVA_VERSION", "unknown").replace("\"", "");
  }
}
