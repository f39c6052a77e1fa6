package dev.redflag.cli.replay;

import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Findings;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.analysis.suppress.SuppressionException;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.cli.launch.RecentReports;
import dev.redflag.cli.session.Progress;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.detectors.DetectorCatalog;
import dev.redflag.production.runtime.litehb.LiteHbDetector;
import dev.redflag.report.Version;
import dev.redflag.report.json.JsonReport;
import dev.redflag.report.text.FindingText;
import dev.redflag.report.text.RunText;
import dev.redflag.report.text.UseReport;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.site.SiteNameException;
import dev.redflag.runtime.site.SitePair;
import dev.redflag.trace.binary.BinaryTraceReader;
import dev.redflag.trace.event.Names;
import dev.redflag.trace.predict.ClockAnalysis;
import dev.redflag.trace.predict.SchedulePrediction;
import dev.redflag.trace.replay.Replay;
import dev.redflag.trace.replay.Warning;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One replay of a trace, from its settings to its exit status. */
public final class TraceReplay {
  private final Path file;
  private final Settings settings;
  private final PrintWriter err;
  private final Names names = new Names();

  /** By id; the first of each, with the count of all. */
  private final Map<String, Finding> findings = new LinkedHashMap<>();

  private Suppressions suppressions;
  private Detector detector;

  /** Of the pair that is checked alone; null where all accesses are. */
  private TracedRoles roles;

  private final ReplayAnalyses analyses;

  /** Null unless races or deadlocks are predicted. */
  private SchedulePrediction prediction;

  /** The position of the last event that SHB found to race. */
  private int lastSchedulable = -1;

  /**
   * How to replay.
   *
   * @param detector name of the detector, with its settings
   * @param pair the two accesses that the detectors litehb and fullhb check, or null
   * @param json file for the findings, or null
   * @param suppressions where the races that are known stand
   * @param stats whether the counters are printed
   * @param exitCode exit status where a race was found
   * @param predict whether the races of other schedules are reported
   * @param deadlocks whether lock-order cycles are reported
   */
  public record Settings(
      String detector,
      String pair,
      Path json,
      Suppressions.Sources suppressions,
      boolean stats,
      int exitCode,
      boolean predict,
      boolean deadlocks) {}

  /**
   * @param file the trace
   * @param err takes the findings and the summary
   */
  public TraceReplay(Path file, Settings settings, PrintWriter err) {
    this.file = file;
    this.err = err;
    this.settings = settings;
    this.analyses = new ReplayAnalyses(new Progress(err, System::nanoTime));
  }

  /** Replays the trace; returns the exit status. */
  public int run() throws CommandException {
    prepare();
    CommandException damage = read();
    if (damage == null && roles != null && roles.missing() != null) {
      throw wrongUse(
          "option '--pair' names the site '"
              + roles.missing()
              + "', but the trace '"
              + file
              + "' has no access there");
    }
    Run run =
        new Run(
            new Tool(Version.text(), detectorName(), System.getProperty("java.vm.version")),
            Findings.merge(findings.values()),
            Coverage.NONE);
    for (String sentence : prediction == null ? List.<String>of() : prediction.limitations()) {
      run = run.withNotice(Notice.Kind.WARNING, sentence);
    }
    err.print(UseReport.text(suppressions.uses(run.findings()), true));
    err.print(new RunText(run, FailurePolicy.ALL).ending(file.toString()));
    if (settings.stats()) {
      err.print(statistics());
    }
    err.flush();
    RecentReports.ofUser().save(run);
    write(run);
    if (damage != null) {
      throw damage;
    }
    return run.findings().stream().anyMatch(FailurePolicy.ALL::fails)
        ? settings.exitCode()
        : ExitStatus.FINE;
  }

  private void prepare() throws CommandException {
    SitePair pair = pair();
    boolean ofClocks = ClockAnalysis.NAMES.contains(settings.detector());
    String problem = pair != null || ofClocks ? null : DetectorCatalog.problem(settings.detector());
    if (problem != null && !DetectorCatalog.isKnown(settings.detector())) {
      problem += ", " + String.join(", ", ClockAnalysis.NAMES);
    }
    if (problem == null && settings.detector().contains("@new=")) {
      problem = "a trace has no allocation sites";
    }
    if (problem != null) {
      throw wrongUse("option '--detector' is '" + settings.detector() + "', but " + problem);
    }
    ExitStatus.check(settings.exitCode());
    if (settings.json() != null && Files.isDirectory(settings.json())) {
      throw wrongUse("option '--json' names a directory, '" + settings.json() + "', not a file");
    }
    try {
      suppressions = Suppressions.read(settings.suppressions());
    } catch (SuppressionException e) {
      throw wrongUse(e.getMessage());
    }
    try {
      roles =
          pair == null
              ? null
              : new TracedRoles(TracedRoles.withOneKind(pair, new TraceInput(file), err), names);
    } catch (IOException e) {
      throw wrongUse("cannot read the trace '" + file + "' (" + e.getMessage() + ")");
    }
    detector =
        ofClocks
            ? null
            : roles == null
                ? DetectorCatalog.create(settings.detector(), settings.stats())
                : new LiteHbDetector(settings.detector(), roles);
  }

  /** The pair that is checked alone; null where all accesses are. */
  private SitePair pair() throws CommandException {
    boolean ofPair = LiteHbDetector.isSelection(settings.detector());
    if (ofPair && settings.pair() == null) {
      throw wrongUse(
          "detector '"
              + settings.detector()
              + "' needs the option '--pair', two sites as in the 'Pair:' line of a finding");
    }
    if (!ofPair && settings.pair() != null) {
      throw wrongUse("option '--pair' requires detector 'litehb' or 'fullhb'");
    }
    try {
      return ofPair ? SitePair.parse(settings.pair()) : null;
    } catch (SiteNameException e) {
      throw wrongUse("option '--pair': " + e.getMessage());
    }
  }

  private static CommandException wrongUse(String sentence) {
    return CommandException.usage(sentence);
  }

  /** Replays what can be read; returns what is wrong with the rest, or null. */
  private CommandException read() throws CommandException {
    TraceInput input = new TraceInput(file);
    try {
      if (settings.predict()) {
        analyses.add(ClockAnalysis.create("shb", names, race -> lastSchedulable = race.event()));
      }
      analyses.add(
          detector == null
              ? ClockAnalysis.create(settings.detector(), names, this::found)
              : new Replay(detector, names, this::found));
      if (settings.predict() || settings.deadlocks()) {
        prediction =
            new SchedulePrediction(
                names,
                !BinaryTraceReader.isBinary(file),
                settings.predict() ? this::found : null,
                settings.deadlocks() ? record -> add(Findings.of(record, 1)) : null);
        analyses.add(prediction);
      }
      input.read(names, analyses);
      return null;
    } catch (CommandException e) {
      return e;
    } catch (IOException e) {
      throw wrongUse("cannot read the trace '" + file + "' (" + e.getMessage() + ")");
    }
  }

  private String detectorName() {
    return detector == null ? settings.detector() : detector.name();
  }

  private void found(Warning warning) {
    Finding f = Findings.of(WarningRecord.of(warning, detectorName(), names), 1);
    if (settings.predict()
        && f.confidence() == Finding.Confidence.PROVED
        && warning.event() != lastSchedulable) {
      String note =
          "This race is a consequence of an earlier one: its two accesses are ordered by a read that itself races. Fix that race first.";
      f = f.withContext(f.context().withEvidence(Evidence.NONE.withOutcome(note, null)));
    }
    add(f);
  }

  private void add(Finding f) {
    Finding before = findings.get(f.id());
    boolean surer =
        before != null
            && before.context().evidence() != null
            && Findings.merge(before, f).confidence() != before.confidence();
    if (before != null && !surer) {
      findings.put(f.id(), before.withCount(before.count() + 1));
      return;
    }
    Finding checked = suppressions.apply(before == null ? f : f.withCount(before.count() + 1));
    findings.put(f.id(), checked);
    if (!checked.suppressed()) {
      err.print(FindingText.of(checked));
    }
  }

  private String statistics() {
    StringBuilder out = new StringBuilder("Redflag statistics:\n");
    List<String> pairs =
        new ArrayList<>(detector == null ? List.of() : List.of(detector.statistics()));
    pairs.addAll(List.of("events replayed", Long.toString(analyses.events())));
    pairs.addAll(List.of("threads of the trace", Integer.toString(names.threads())));
    pairs.addAll(List.of("objects of the trace", Integer.toString(names.objects())));
    for (int i = 0; i + 1 < pairs.size(); i += 2) {
      out.append("  ").append(pairs.get(i)).append(": ").append(pairs.get(i + 1)).append('\n');
    }
    return out.toString();
  }

  private void write(Run run) throws CommandException {
    if (settings.json() != null) {
      try {
        Files.createDirectories(settings.json().toAbsolutePath().getParent());
        JsonReport.write(run, settings.json());
      } catch (IOException e) {
        throw wrongUse("cannot write the findings to '" + settings.json() + "'");
      }
    }
  }
}
