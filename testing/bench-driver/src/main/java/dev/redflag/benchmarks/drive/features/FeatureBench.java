package dev.redflag.benchmarks.drive.features;

import dev.redflag.benchmarks.Directories;
import dev.redflag.benchmarks.Main;
import dev.redflag.benchmarks.drive.BenchOptions;
import dev.redflag.benchmarks.drive.CodePairs;
import dev.redflag.benchmarks.drive.Fork;
import dev.redflag.benchmarks.drive.UsageException;
import dev.redflag.benchmarks.drive.features.Feature.Input;
import dev.redflag.benchmarks.drive.features.Feature.Via;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Times each {@link Feature} as users call it, on a small input and on one ten times as large. */
public final class FeatureBench {
  private static final String PROGRAM = "hsqldb";

  /** The services of the small project, and the rounds of the small program. */
  private static final int SERVICES = 3;

  private static final int ROUNDS = 1;

  /** Starts a JVM in the background, and samples it until it ends. */
  private static final String ATTACH =
      "redflag=$1; shift; \"$@\" & sleep 0.3; bash \"$redflag\" attach --for 10m $!; wait";

  private final BenchOptions options;
  private final Path root;
  private final Path work;
  private final Path release;
  private final List<Integer> scales;
  private final Map<String, TreeCost> plainCosts = new HashMap<>();

  private FeatureBench(BenchOptions options, Path root, List<Integer> scales)
      throws IOException, InterruptedException {
    this.options = options;
    this.root = root;
    this.scales = scales;
    work = Files.createDirectories(root.resolve("testing/benchmarks/target/features"));
    List<String> build =
        List.of(
            "mvn",
            "-B",
            "-f",
            root.toString(),
            "-DskipTests",
            "-pl",
            "redflag-dist",
            "-am",
            "package");
    TreeCost.measure(work, build, "BUILD SUCCESS");
    try (Stream<Path> staged = Files.list(root.resolve("redflag-dist/target/stage"))) {
      release = staged.findFirst().orElseThrow();
    }
  }

  /** Prints the table, or the part that some names select, and returns the exit status. */
  public static int run(List<String> names, Path root, PrintStream out)
      throws IOException, InterruptedException, UsageException, Fork.FailedException {
    List<String> unknown = new ArrayList<>(names);
    boolean isSmall = unknown.remove("small");
    List<Feature> features = Feature.ALL.stream().filter(f -> unknown.remove(f.name())).toList();
    List<Via> vias = Arrays.stream(Via.values()).filter(via -> unknown.remove(label(via))).toList();
    if (!unknown.isEmpty()) {
      throw new UsageException("--features knows no " + String.join(", ", unknown));
    }
    BenchOptions options = BenchOptions.parse("--quick --threads 2 " + PROGRAM, List.of(), root);
    return new FeatureBench(options, root.toAbsolutePath(), isSmall ? List.of(1) : List.of(1, 10))
        .print(
            features.isEmpty() ? Feature.ALL : features,
            vias.isEmpty() ? List.of(Via.values()) : vias,
            out);
  }

  private static String label(Via via) {
    return via.name().toLowerCase(Locale.ROOT);
  }

  private int print(List<Feature> features, List<Via> vias, PrintStream out)
      throws IOException, InterruptedException, UsageException, Fork.FailedException {
    Directories.delete(work.resolve("m2/dev/redflag")); // It may hold an earlier build.
    for (int scale : scales) {
      Path project = projectAt(scale);
      ShopProject.write(
          root.resolve("testing/benchmarks/src/shop"), project, scale * SERVICES, release);
      // These runs compile the project, and fill the class cache and the local repository.
      run("MAVEN -Pchecked verify", Input.PROJECT, scale, "DATA RACE");
      run("REDFLAG run -- JAVA INPUT", Input.PROGRAM, 1, "redflag-measurement");
      if (vias.contains(Via.GRADLE)) {
        run("GRADLE -Pchecked check", Input.PROJECT, scale, "DATA RACE");
      }
    }
    out.println(
        "Each cell is the time on each input (the last one's peak memory), relative to the plain run.");
    out.println(
        vias.stream()
            .map(FeatureBench::label)
            .collect(Collectors.joining(" | ", "| feature | ", " |")));
    int status = 0;
    for (Feature feature : features) {
      StringJoiner row = new StringJoiner(" | ", "| " + feature.name() + " | ", " |");
      for (Via via : vias) {
        try {
          row.add(feature.commands().containsKey(via) ? measureCell(feature, via) : "");
        } catch (IOException e) {
          System.err.println(
              "bench: " + feature.name() + ", " + label(via) + ": " + e.getMessage());
          row.add("failed");
          status = 1;
        }
      }
      out.println(row);
    }
    return status;
  }

  private String measureCell(Feature feature, Via via)
      throws IOException, InterruptedException, UsageException, Fork.FailedException {
    StringJoiner times = new StringJoiner(", ");
    double memory = 0;
    for (int scale : scales) {
      TreeCost plain = plainCost(via, feature.input(), scale);
      removeResults(scale);
      List<String> commands = feature.commands().getOrDefault(via, List.of());
      String last = commands.get(commands.size() - 1);
      if (last.contains("run.pairs")) {
        Files.copy(CodePairs.file(options, root, PROGRAM), projectAt(scale).resolve("run.pairs"));
      }
      for (String command : commands.subList(0, commands.size() - 1)) {
        run(command, feature.input(), scale, "");
      }
      TreeCost cost = run(last, feature.input(), scale, feature.evidence());
      times.add(String.format(Locale.ROOT, "%.1f", cost.seconds() / plain.seconds()));
      memory = (double) cost.peakKb() / plain.peakKb();
    }
    return String.format(Locale.ROOT, "%s (%.1f)", times, memory);
  }

  private TreeCost plainCost(Via via, Input input, int scale)
      throws IOException, InterruptedException {
    String command =
        switch (via) {
          case COMMAND, AGENT -> "JAVA INPUT";
          case MAVEN -> "MAVEN verify";
          case GRADLE -> "GRADLE check";
        };
    String key = command + scale + (command.contains("INPUT") ? input : "");
    TreeCost cost = plainCosts.get(key);
    if (cost == null) {
      cost = run(command, input, scale, command.contains("INPUT") ? "" : "BUILD SUCCESS");
      plainCosts.put(key, cost);
    }
    return cost;
  }

  /** Deletes what an earlier feature has left, because a baseline or a store would change a run. */
  private void removeResults(int scale) throws IOException {
    try (Stream<Path> files = Files.list(projectAt(scale))) {
      for (Path file : files.toList()) {
        if (file.getFileName().toString().matches("run[.-].*|redflag.*")) {
          Directories.delete(file);
        }
      }
    }
  }

  private Path projectAt(int scale) {
    return work.resolve("shop" + scale);
  }

  private TreeCost run(String command, Input input, int scale, String evidence)
      throws IOException, InterruptedException {
    List<String> words =
        Arrays.stream(command.split(" ", -1))
            .flatMap(word -> expand(word, input, scale).stream())
            .toList();
    TreeCost cost = TreeCost.measure(projectAt(scale), words, evidence);
    System.err.printf(
        Locale.ROOT,
        "bench: %s, %s x%d: %.1f s, %d MB%n",
        command,
        input,
        scale,
        cost.seconds(),
        cost.peakKb() >> 10);
    return cost;
  }

  private List<String> expand(String word, Input input, int scale) {
    String redflag = release.resolve("bin/redflag").toString();
    return switch (word) {
      case "REDFLAG" -> List.of("bash", redflag);
      case "ATTACHED" -> List.of("sh", "-c", ATTACH, "sh", redflag);
      case "JAVA" -> List.of(options.java());
      case "MAVEN" ->
          List.of(
              "mvn",
              "-B",
              "-Dmaven.test.failure.ignore",
              "-Dmaven.repo.local=" + work.resolve("m2"));
      case "GRADLE" -> List.of("gradle", "--no-daemon");
      case "INPUT" ->
          input == Input.PROJECT
              ? ShopProject.LAUNCHER
              : List.of(
                  "-D" + Main.ROUNDS + "=" + (scale * ROUNDS),
                  "-cp",
                  System.getProperty("java.class.path"),
                  Main.class.getName(),
                  PROGRAM,
                  "quick",
                  "2",
                  "0",
                  "0");
      default -> List.of(word.replace("AGENT", "-javaagent:" + release.resolve("lib/redflag.jar")));
    };
  }
}
