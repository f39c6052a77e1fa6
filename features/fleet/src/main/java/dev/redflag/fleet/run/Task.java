package dev.redflag.fleet.run;

import dev.redflag.analysis.file.Directories;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.Run;
import dev.redflag.fleet.Assignment;
import dev.redflag.fleet.RunReport;
import dev.redflag.fleet.RunReport.Kind;
import dev.redflag.fleet.SitePairName;
import dev.redflag.fleet.Version;
import dev.redflag.pairs.file.PairsFile;
import dev.redflag.pairs.file.PairsFileException;
import dev.redflag.pairs.file.SeenSites;
import dev.redflag.report.json.JsonReport;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Carries out one assignment, and builds its report for the store. */
@NullMarked
final class Task {
  private static final long MICROS_PER_MILLI = 1_000;

  private final Assignment assignment;
  private final Version version;
  private final long startNanos = System.nanoTime();
  private @Nullable RunReport report;

  Task(Assignment assignment, Version version) {
    this.assignment = assignment;
    this.version = version;
  }

  /** Runs the command, and returns the launcher's exit status. */
  <E extends Exception> int run(Launcher<E> launcher, List<String> command)
      throws E, IOException, InterruptedException {
    if (assignment instanceof Assignment.Chase chase) {
      return launcher.testPairs(
          command, chase.pairs(), result -> report = pairReport(chase, result));
    }
    if (assignment instanceof Assignment.Observe observe) {
      return observe(launcher, command, observe);
    }
    int status = launcher.runUnchecked(command);
    report = plainReport(Kind.IDLE, status, List.of(), List.of());
    return status;
  }

  /** Returns the report, which exists once the command has ended. */
  Optional<RunReport> report() {
    return Optional.ofNullable(report);
  }

  private <E extends Exception> int observe(
      Launcher<E> launcher, List<String> command, Assignment.Observe observe)
      throws E, IOException, InterruptedException {
    Path directory = Files.createTempDirectory("redflag-pairs-");
    Path pairs = directory.resolve("program.pairs");
    Path seen = SeenSites.fileOf(pairs);
    Path hot = SeenSites.hotFileOf(pairs);
    try {
      PairsFile.write(observe.pairs(), pairs);
      SeenSites.add(hot, List.of()); // The file asks the JVMs to look for hot sites.
      if (!observe.seen().isEmpty()) {
        SeenSites.add(seen, observe.seen());
      }
      return launcher.observe(
          command,
          pairs,
          observe.escape(),
          result -> {
            Set<String> sites = readSeenSites(seen);
            sites.removeAll(observe.seen());
            report =
                plainReport(
                    Kind.OBSERVE,
                    result.status(),
                    List.copyOf(sites),
                    List.copyOf(readSeenSites(hot)));
          });
    } catch (PairsFileException e) {
      throw new IllegalStateException(e); // This method wrote the file itself.
    } finally {
      Directories.delete(directory.toFile());
    }
  }

  /** Reads the seen sites, including those of JVMs that were killed. */
  private static Set<String> readSeenSites(Path file) throws IOException {
    try {
      SeenSites.recover(file);
      return new TreeSet<>(SeenSites.read(file).sites());
    } catch (PairsFileException e) {
      throw new IOException(e);
    }
  }

  private RunReport plainReport(Kind kind, int status, List<String> seen, List<String> hot) {
    return new RunReport(
        assignment.run(),
        version.program(),
        version.digest(),
        kind,
        null,
        null,
        System.currentTimeMillis(),
        status,
        elapsedMillis(),
        0,
        0,
        0,
        false,
        seen,
        Map.of(),
        List.of(),
        hot);
  }

  private RunReport pairReport(Assignment.Chase chase, Launcher.Result result) throws IOException {
    long millis = elapsedMillis();
    Map<String, String> findings = findingsAsJson(result.runs());
    Map<String, Long> counters = result.counters();
    long lateMicros =
        counters.getOrDefault("microseconds by which the longest wait was too long", 0L);
    return new RunReport(
        chase.run(),
        version.program(),
        version.digest(),
        Kind.CHASE,
        chase.first(),
        chase.second(),
        System.currentTimeMillis(),
        result.status(),
        millis,
        counters.getOrDefault("milliseconds in which a thread waited", 0L),
        (lateMicros + MICROS_PER_MILLI - 1) / MICROS_PER_MILLI, // rounded up
        counters.getOrDefault("waits", 0L),
        chase.others().isEmpty() ? !findings.isEmpty() : isProved(chase.pairs().get(0), result),
        List.of(),
        findings,
        chase.others().stream().filter(pair -> isProved(pair, result)).toList(),
        List.of());
  }

  private static boolean isProved(SitePairName pair, Launcher.Result result) {
    return result.runs().stream()
        .flatMap(run -> run.findings().stream())
        .anyMatch(
            finding ->
                isAt(finding.earlier(), pair.first()) && isAt(finding.current(), pair.second()));
  }

  /** A call on a JDK object has no site name in a finding, so it is matched by its line. */
  private static boolean isAt(FindingAccess access, String site) {
    return access.site() != null
        ? site.equals(access.site())
        : !access.stack().isEmpty() && site.startsWith(access.stack().get(0) + "#");
  }

  /** Returns one JSON report per finding, by finding id. */
  private static Map<String, String> findingsAsJson(List<Run> runs) throws IOException {
    Coverage none = new Coverage(0, List.of(), List.of(), 0);
    Map<String, String> findings = new TreeMap<>();
    for (Run run : runs) {
      for (Finding finding : run.findings()) {
        StringWriter json = new StringWriter();
        JsonReport.write(new Run(run.tool(), List.of(finding), none), json);
        findings.put(finding.id(), json.toString());
      }
    }
    return findings;
  }

  private long elapsedMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }
}
