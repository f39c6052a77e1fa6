package dev.redflag.production.attach;

import dev.redflag.agent.lifecycle.Guarded;
import dev.redflag.agent.lifecycle.JvmEnd;
import dev.redflag.agent.lifecycle.ModuleAccess;
import dev.redflag.agent.lifecycle.UnusedPatterns;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.EndReport;
import dev.redflag.agent.transform.JvmHooks;
import dev.redflag.analysis.suppress.SuppressionException;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.happensbefore.HiddenState;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.instrument.config.Scope;
import dev.redflag.production.aim.AimFiles;
import dev.redflag.production.datacollider.Collide;
import dev.redflag.production.datacollider.DataColliderMode;
import dev.redflag.production.racechaser.Chase;
import dev.redflag.production.racechaser.PairLook;
import dev.redflag.production.racechaser.RaceChaserMode;
import dev.redflag.production.reweave.ProbeDetectors;
import dev.redflag.production.reweave.SiteRun;
import dev.redflag.production.runtime.datacollider.DataColliderDetector;
import dev.redflag.production.runtime.racechaser.RaceChaserDetector;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.race.Values;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The sampling of a JVM that runs already, or the chase of a pair in it, for as long as somebody
 * outside wants: it begins, it ends, and it can begin again. The program's standard error is left
 * alone: who asked is told.
 */
public final class Sampler {
  /** Name of the file with the findings, in the folder of who asks. */
  public static final String ANSWER = "findings.json";

  /** Name of the file with sentences about what could not be sampled, a line each. */
  public static final String NOTES = "notes";

  /** Name of the file that says why nothing is sampled. */
  public static final String REFUSAL = "refused";

  /** Name of the file with the counters, a line each, where they are wanted. */
  public static final String STATISTICS = "statistics";

  /** Name of the file that exists if nothing was checked. */
  public static final String NOTHING_CHECKED = "nothing-checked";

  private final Instrumentation instrumentation;

  /**
   * One of the two that sample, for the life of the JVM; null before. Guarded by this, as below.
   */
  private Detector detector;

  /** What runs now, or ran last. */
  private SiteRun run;

  private EndReport report;
  private Scope scope;

  /** What could not be sampled, in sentences. */
  private final List<String> notes = Collections.synchronizedList(new ArrayList<>());

  private Path folder;

  /** Whether counters are wanted. */
  private boolean stats;

  private Sampler(Instrumentation instrumentation) {
    this.instrumentation = instrumentation;
  }

  /** Prepares; once a JVM. */
  static Sampler install(Instrumentation instrumentation) {
    ModuleAccess.open(instrumentation);
    JvmHooks.applyIfRestricted(instrumentation);
    Sampler made = new Sampler(instrumentation);
    JvmEnd.register(new Guarded(made::end), () -> {});
    return made;
  }

  /**
   * Begins, unless it has begun.
   *
   * @param in the folder of who asks, with the options
   * @return what tells of the findings so far; null where it had begun, or cannot
   */
  synchronized EndReport begin(Path in) throws OptionException, SuppressionException, IOException {
    if (folder != null) {
      refuse(in, "is already being sampled");
      return null;
    }
    Options options =
        Options.of(
            OptionReader.read(Option.LAUNCH.key() + "=" + in, System::getProperty, System::getenv));
    if (detector != null && !detector.name().equals(options.detector())) {
      refuse(
          in,
          "was already sampled with the detector '"
              + detector.name()
              + "' and cannot switch detectors until it restarts");
      return null;
    }
    String problem =
        options.chase() == null ? null : PairLook.problem(options.chase().pair(), instrumentation);
    if (problem != null) { // before a detector is installed, for good
      refuse(in, "cannot check the pair: " + problem);
      return null;
    }
    Suppressions suppressions = Suppressions.read(options.suppressions());
    HiddenState hidden = HiddenState.ofTools();
    Coverage coverage = new Coverage();
    notes.clear();
    Races.forget();
    Values.leaveOut(!options.values());
    report =
        new EndReport(options, suppressions, hidden, coverage, instrumentation, null, null, null);
    scope = DataColliderMode.scope(options, suppressions, hidden);
    run = options.chase() == null ? collide(options, coverage, scope) : chase(options, coverage);
    folder = in;
    stats = options.stats();
    SiteRun begun = run;
    ProbeDetectors.startThread(
        () -> {
          begun.run();
          end(begun);
        });
    return report;
  }

  private SiteRun collide(Options options, Coverage coverage, Scope scope)
      throws OptionException, IOException {
    if (detector == null) {
      detector = DataColliderMode.installDetector();
    }
    return Collide.attach(
        options.collide(),
        AimFiles.suspects(options.aim()),
        ((DataColliderDetector) detector).collider(),
        coverage,
        scope,
        instrumentation,
        notes::add);
  }

  private SiteRun chase(Options options, Coverage coverage) throws IOException {
    if (detector == null) {
      detector = RaceChaserMode.installDetector();
    }
    return Chase.begin(
        options.chase(),
        ((RaceChaserDetector) detector).chaser(),
        coverage,
        instrumentation,
        notes::add);
  }

  private synchronized void end(SiteRun which) {
    if (run == which) {
      end();
    }
  }

  /** Ends: all classes have their own code again, and who asked is told. */
  synchronized void end() {
    if (folder != null) {
      Path in = folder;
      folder = null;
      run.end();
      run.complain();
      reportIfNothingChecked(in);
      if (run.left() > 0) {
        notes.add(
            "the JVM did not restore the original code of " + Plural.of(run.left(), "class") + ".");
      }
      tell(in.resolve(NOTES), notes);
      if (stats) {
        tell(in.resolve(STATISTICS), statistics());
      }
      report.dump(in.resolve(ANSWER));
    }
  }

  private void reportIfNothingChecked(Path in) {
    boolean nothingChecked = !notes.isEmpty(); // the notes of a pair say why it was given up
    if (run instanceof Collide collide) {
      notes.addAll(UnusedPatterns.find(scope, instrumentation));
      String sentence = collide.nothingSampled();
      nothingChecked = sentence != null;
      if (nothingChecked) {
        notes.add(sentence);
      } else if (collide.describeCost() != null) {
        notes.add(collide.describeCost());
        Optional.ofNullable(collide.describeShortfall()).ifPresent(notes::add);
      }
    }
    if (nothingChecked) {
      tell(in.resolve(NOTHING_CHECKED), List.of());
    }
  }

  private List<String> statistics() {
    List<String> lines = new ArrayList<>();
    String[] all = detector.statistics();
    for (int i = 0; i < all.length; i += 2) {
      lines.add(all[i] + ": " + all[i + 1]);
    }
    lines.add("classes that keep hooks: " + run.left());
    return lines;
  }

  /** Tells who asked. */
  private static void tell(Path file, List<String> lines) {
    try {
      Files.write(file, lines);
    } catch (IOException e) {
      // who asked has gone
    }
  }

  /** Tells who asks why nothing is sampled, as the end of a sentence. */
  static void refuse(Path folder, String reason) {
    try {
      Path written = folder.resolve(REFUSAL + ".part");
      Files.writeString(written, reason);
      Files.move(written, folder.resolve(REFUSAL));
    } catch (IOException e) {
      // who asked has gone
    }
  }
}
