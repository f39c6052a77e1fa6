package dev.redflag.benchmarks.drive;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.redflag.benchmarks.Directories;
import dev.redflag.benchmarks.Main;
import dev.redflag.benchmarks.Measurement;
import dev.redflag.benchmarks.Size;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * One measured JVM: what it measured, and what the agent found in it.
 *
 * @param findings the variable of each finding; empty for a plain run
 * @param accurate those of them whose finding has the highest level of accuracy
 * @param pairs the two accesses of each finding that names both, the earlier one first
 * @param output the lines that it printed
 */
public record Fork(
    Measurement measurement,
    List<String> findings,
    Set<String> accurate,
    List<String> pairs,
    List<String> output) {
  /** The counter of the share of the run in which a thread waited. */
  public static final String WAITED = "the same in thousandths of the run";

  static final String ROUNDS_FLAG = "-D" + Main.ROUNDS + "=";

  private static final int LINES_OF_OUTPUT = 12;

  /**
   * Runs a kernel in a JVM of its own.
   *
   * @param detector the detector, or null for a plain run
   * @param jvmFlags for this JVM, after those of the options
   * @throws FailedException if the JVM fails, takes too long, or prints no measurement
   * @throws UsageException if the agent did not attach
   */
  public static Fork run(
      BenchOptions options, String kernel, Size size, DetectorSpec detector, String... jvmFlags)
      throws IOException, InterruptedException, UsageException, FailedException {
    List<String> flags = List.of(jvmFlags);
    Path directory = Files.createTempDirectory("redflag-bench");
    Path findings = directory.resolve("findings.json");
    try {
      Fork process =
          exec(command(options, kernel, size, detector, findings, flags), options.timeoutSeconds());
      List<String> lines = process.output();
      Measurement m = measurementIn(lines);
      if (m == null) {
        throw new FailedException("no measurement" + lastOf(lines));
      }
      if (flags.stream().anyMatch(flag -> flag.startsWith(ROUNDS_FLAG))) {
        m = new Measurement(kernel, process.measurement.millis(), m.cpuMs(), m.heapKb(), m.rssKb());
      }
      if (detector == null) {
        return new Fork(m, List.of(), Set.of(), List.of(), lines);
      }
      if (!Files.isRegularFile(findings)) {
        throw new UsageException(
            UsageException.UNAVAILABLE,
            "the agent did not attach with detector '"
                + detector.label()
                + "': it wrote no findings file"
                + lastOf(lines));
      }
      String json = Files.readString(findings);
      return new Fork(m, variablesIn(json), accurateIn(json), pairsIn(json), lines);
    } finally {
      Directories.delete(directory);
    }
  }

  /** Runs some rounds of a kernel, and measures the process from its start to its exit. */
  public static Fork whole(BenchOptions options, String kernel, DetectorSpec detector, int rounds)
      throws IOException, InterruptedException, UsageException, FailedException {
    return run(options, kernel, options.size(), detector, ROUNDS_FLAG + rounds);
  }

  /**
   * Runs any command to its end, and measures its elapsed time.
   *
   * @throws FailedException if it fails or takes too long
   */
  static Fork exec(List<String> command, int timeoutSeconds)
      throws IOException, InterruptedException, FailedException {
    Path output = Files.createTempFile("redflag-bench", ".log");
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    long start = System.nanoTime();
    Process process = builder.redirectOutput(output.toFile()).start();
    Thread killer = new Thread(process::destroyForcibly);
    Runtime.getRuntime().addShutdownHook(killer);
    try {
      if (!process.waitFor(timeoutSeconds, TimeUnit.SECONDS)) {
        process.destroyForcibly().waitFor();
        throw new TimedOutException(timeoutSeconds);
      }
      double[] elapsedMs = {(System.nanoTime() - start) / 1e6};
      List<String> lines = readLines(output);
      if (process.exitValue() != 0) {
        throw new FailedException("status " + process.exitValue() + lastOf(lines));
      }
      return new Fork(
          new Measurement("", elapsedMs, 0, 0, 0), List.of(), Set.of(), List.of(), lines);
    } finally {
      Runtime.getRuntime().removeShutdownHook(killer);
      Files.deleteIfExists(output);
    }
  }

  static List<String> command(
      BenchOptions options,
      String kernel,
      Size size,
      DetectorSpec detector,
      Path findings,
      List<String> flags) {
    List<String> all = new ArrayList<>(flags);
    if (detector != null) {
      all.add(detector.agentFlag(options.agent(), findings, options.switches()));
    }
    int warmUpMs = options.warmUpMs(kernel);
    return options.command(
        all, Main.class, kernel, size.label(), options.threads(), warmUpMs, options.measureMs());
  }

  /** Lines of a program's output, whatever bytes it has printed. */
  static List<String> readLines(Path output) throws IOException {
    return Files.readString(output, StandardCharsets.ISO_8859_1).lines().toList();
  }

  static Measurement measurementIn(List<String> lines) {
    return lines.stream().map(Measurement::fromLine).reduce(null, (a, b) -> b == null ? a : b);
  }

  /** What {@code --stats} printed; the first of several lines of one name. */
  static Map<String, Long> statisticsIn(List<String> lines) {
    Map<String, Long> found = new LinkedHashMap<>();
    int from = lines.indexOf("Redflag statistics:");
    for (String line : from < 0 ? List.<String>of() : lines.subList(from, lines.size())) {
      int colon = line.lastIndexOf(": ");
      if (line.startsWith("  ") && colon > 0 && line.substring(colon + 2).matches("\\d{1,18}")) {
        found.putIfAbsent(line.substring(2, colon), Long.parseLong(line.substring(colon + 2)));
      }
    }
    return found;
  }

  /** The last lines of output, for a message. */
  static String lastOf(List<String> lines) {
    int first = Math.max(0, lines.size() - LINES_OF_OUTPUT);
    return String.join("", lines.stream().skip(first).map(line -> "\n    " + line).toList());
  }

  /** The variables of the findings in the agent's JSON. */
  static List<String> variablesIn(String json) throws FailedException {
    try {
      JsonObject document = JsonParser.parseString(json).getAsJsonObject();
      JsonArray findings = document.getAsJsonArray("findings");
      List<String> variables = new ArrayList<>();
      for (JsonElement finding : findings) {
        variables.add(finding.getAsJsonObject().get("variable").getAsString());
      }
      return variables;
    } catch (JsonParseException | IllegalStateException | NullPointerException e) {
      throw new FailedException("the findings file is not as agreed: " + e.getMessage());
    }
  }

  static Set<String> accurateIn(String json) {
    return JsonParser.parseString(json)
        .getAsJsonObject()
        .getAsJsonArray("findings")
        .asList()
        .stream()
        .map(JsonElement::getAsJsonObject)
        .filter(finding -> !finding.has("level") || finding.get("level").getAsInt() == 0)
        .map(finding -> finding.get("variable").getAsString())
        .collect(Collectors.toSet());
  }

  /** The two accesses of each finding in the agent's JSON, where it names both. */
  static List<String> pairsIn(String json) {
    List<String> pairs = new ArrayList<>();
    for (JsonElement finding :
        JsonParser.parseString(json).getAsJsonObject().getAsJsonArray("findings")) {
      JsonArray accesses = finding.getAsJsonObject().getAsJsonArray("accesses");
      if (accesses != null && accesses.size() == 2) {
        JsonElement current = accesses.get(0).getAsJsonObject().get("site");
        JsonElement earlier = accesses.get(1).getAsJsonObject().get("site");
        if (isNamed(current) && isNamed(earlier)) {
          pairs.add(earlier.getAsString() + "," + current.getAsString());
        }
      }
    }
    return pairs;
  }

  private static boolean isNamed(JsonElement site) {
    return site != null && !site.isJsonNull();
  }

  /** Returns the median time of a round. */
  public double medianMs() {
    return measurement.medianMs();
  }

  /** Returns the peak resident memory, or the live heap if the system does not report that. */
  public double memoryKb() {
    return measurement.rssKb() > 0 ? measurement.rssKb() : measurement.heapKb();
  }

  /** Returns the number of variables with a finding. */
  public double racyVariables() {
    return Set.copyOf(findings).size();
  }

  /** Returns a counter that {@code --stats} printed, or NaN if there is none of that name. */
  public double counter(String name) {
    Long value = statisticsIn(output).get(name);
    return value == null ? Double.NaN : value;
  }

  /** A measured JVM failed; the message says how. */
  public static class FailedException extends Exception {
    private static final long serialVersionUID = 1L;

    FailedException(String message) {
      super(message);
    }
  }

  /** A measured JVM was killed after the timeout. */
  static final class TimedOutException extends FailedException {
    private static final long serialVersionUID = 1L;

    TimedOutException(int seconds) {
      super("no end within " + seconds + " s");
    }
  }
}
