package dev.redflag.cli.confirm;

import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Finding.Confidence;
import dev.redflag.analysis.finding.NormalizedNames;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.cli.launch.SteeredRun;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.instrument.config.SteeringPoint;
import dev.redflag.predict.SteeringPlan;
import dev.redflag.predict.SteeringResult;
import dev.redflag.report.text.FindingText;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tries to force findings, and compares each steered run with one that is not steered. Threads are
 * held back in real time only if the scheduler cannot control the program.
 */
@NullMarked
public final class Confirmation {
  private final List<String> command;
  private final int waitMillis;
  private final Duration limit;
  private final PrintWriter out;
  private @Nullable ProgramOutcome control;

  /**
   * Prepares the runs.
   *
   * @param waitMillis how long a thread is held back
   * @param limit how long each run may take
   * @param out receives the progress and the results
   */
  public Confirmation(List<String> command, int waitMillis, Duration limit, PrintWriter out) {
    this.command = command;
    this.waitMillis = waitMillis;
    this.limit = limit;
    this.out = out;
  }

  /**
   * The result for one finding.
   *
   * @param finding the finding, with the new evidence
   * @param confirmed whether it was forced
   * @param checked false if it could not be tried
   */
  public record Result(Finding finding, boolean confirmed, boolean checked) {}

  /** Tries to force a finding in each of its orders. */
  public Result confirm(Finding finding)
      throws CommandException, IOException, InterruptedException {
    say("Finding " + finding.id() + ", " + FindingText.variable(finding) + ":");
    List<SteeringPlan> plans = SteeringPlans.of(finding, waitMillis);
    if (plans.isEmpty()) {
      say(
          "  not tried: the finding has no source line outside the JDK at which to hold a thread back");
      return new Result(finding, false, false);
    }
    boolean confirmed = false;
    boolean controllable = true;
    String harm = null;
    for (SteeringPlan plan : plans) {
      SteeringResult result = controllable ? underScheduler(finding, plan) : null;
      controllable = result != null;
      String how = " under the scheduler";
      if (result == null) {
        ProgramOutcome normal = control();
        SteeredRun run = run(plan.inRealTime());
        boolean forced = isForced(finding, run);
        result = new SteeringResult(forced, forced ? outcomeOf(run).differenceFrom(normal) : null);
        how = (run.ended() || forced) ? " in real time" : " before the time limit";
      }
      String difference =
          (result.forced() && finding.kind() == Finding.Kind.DEADLOCK)
              ? "the threads hang"
              : result.difference();
      String outcome = difference == null ? "was the same" : "differed: " + difference;
      say(
          "  "
              + order(finding, plan)
              + (result.forced()
                  ? ": observed together" + how + "; the outcome " + outcome
                  : ": not observed together" + how));
      confirmed |= result.forced();
      harm = harm != null ? harm : difference;
    }
    say(
        confirmed
            ? "  confirmed" + (harm == null ? "" : " and harmful")
            : "  not confirmed, which does not rule it out");
    return new Result(confirmed ? proved(finding, harm) : finding, confirmed, true);
  }

  /** Returns null if the scheduler neither forced the plan nor controlled the whole program. */
  private @Nullable SteeringResult underScheduler(Finding finding, SteeringPlan plan)
      throws CommandException, IOException, InterruptedException {
    SteeredRun run = run(plan);
    SteeringResult result = run.result();
    boolean unproved =
        result != null && result.forced() && finding.kind().isRace() && !isForced(finding, run);
    return unproved ? null : result;
  }

  private static Finding proved(Finding finding, @Nullable String harm) {
    String note =
        "Confirmed: in a steered run, "
            + switch (finding.kind()) {
              case DEADLOCK -> "the threads deadlocked.";
              case ATOMICITY ->
                  "the other thread was about to update the container between the check and the act.";
              case FIELD, STATIC, ARRAY, OBJECT ->
                  "both threads were at their accesses at the same time.";
            };
    Evidence evidence = Evidence.of(finding);
    return finding
        .withConfidence(Confidence.PROVED)
        .withContext(
            finding
                .context()
                .withDoubt(null)
                .withEvidence(
                    evidence
                        .withOutcome(note, harm != null ? harm : evidence.harm())
                        .withStatus(Evidence.Status.CONFIRMED)));
  }

  /**
   * A meeting alone is not enough for a race: the detector must have seen the accesses conflict.
   */
  private static boolean isForced(Finding finding, SteeredRun run) {
    return switch (finding.kind()) {
      case DEADLOCK ->
          run.findings().stream()
              .anyMatch(f -> f.id().equals(finding.id()) && Evidence.of(f).occurred());
      case ATOMICITY -> run.met();
      case FIELD, STATIC, ARRAY, OBJECT ->
          run.met()
              && run.findings().stream()
                  .anyMatch(
                      f ->
                          f.kind().isRace()
                              && NormalizedNames.className(f.variable())
                                  .equals(NormalizedNames.className(finding.variable())));
    };
  }

  private static String order(Finding finding, SteeringPlan plan) {
    if (finding.kind() == Finding.Kind.DEADLOCK) {
      return "each thread holding its first lock";
    }
    SteeringPoint point = plan.points().get(plan.first());
    String action =
        point.action() == SteeringPoint.Action.CALL
            ? point.member()
            : point.action().name().toLowerCase(Locale.ROOT);
    return "order "
        + (plan.first() + 1)
        + ", "
        + party(finding, plan)
        + action
        + " at "
        + point.className()
        + "."
        + point.method()
        + ":"
        + point.line()
        + " first";
  }

  /** Both threads of a check-then-act often make the same call on the same line. */
  private static String party(Finding finding, SteeringPlan plan) {
    if (finding.kind() != Finding.Kind.ATOMICITY) {
      return "";
    }
    return plan.first() == 0 ? "the other thread's " : "the checking thread's ";
  }

  private ProgramOutcome control() throws CommandException, IOException, InterruptedException {
    if (control == null) {
      SteeredRun run = run(null);
      if (!run.ended()) {
        throw new CommandException(
            ExitStatus.NOT_ATTACHED,
            "the command deadlocks or exceeds the time limit of "
                + limit.toSeconds()
                + " s even without steering; raise --timeout if it needs longer");
      }
      control = outcomeOf(run);
    }
    return control;
  }

  private SteeredRun run(@Nullable SteeringPlan plan)
      throws CommandException, IOException, InterruptedException {
    return SteeredRun.of(command, plan, limit, ProgramOutcome::failureIn);
  }

  private static ProgramOutcome outcomeOf(SteeredRun run) {
    return new ProgramOutcome(run.ended(), run.status(), run.failures());
  }

  private void say(String line) {
    out.println(Printable.of(line));
    out.flush();
  }
}
