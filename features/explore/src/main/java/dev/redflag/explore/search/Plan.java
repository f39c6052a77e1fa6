package dev.redflag.explore.search;

import dev.redflag.analysis.explore.ScheduleFile;
import dev.redflag.explore.runtime.hook.ConstantHashes;
import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.model.Dice;
import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.model.Points;
import dev.redflag.explore.runtime.schedule.Outcome;
import dev.redflag.explore.runtime.schedule.Settings;
import dev.redflag.explore.runtime.schedule.Trace;
import dev.redflag.explore.runtime.schedule.VirtualClock;
import dev.redflag.explore.runtime.strategy.Strategy;
import dev.redflag.explore.story.ProjectCode;
import dev.redflag.runtime.mode.replay.Rules;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.util.List;
import java.util.Set;

/**
 * The inputs that a schedule shares with its replays. The clock's start applies only to programs,
 * because the state that a test leaves behind must not see time run backwards.
 *
 * @param racy the triggers of the plain accesses that are scheduling points
 * @param patience see {@link Settings#patience}
 * @param leaks the ids of the threads that a test leaves behind in every schedule
 * @param clientMillis see {@link Settings#clientMillis}
 * @param reportsRaces false if the schedule's races may need a stall, and must not fail the run
 */
record Plan(
    Subject subject,
    long seed,
    long startNanos,
    long startMillis,
    Rules rules,
    Set<String> racy,
    long patience,
    Set<String> leaks,
    long clientMillis,
    boolean reportsRaces) {

  static Plan of(
      Subject subject, long seed, Rules rules, Set<String> racy, long patience, Set<String> leaks) {
    return new Plan(
        subject,
        seed,
        startOf(seed),
        System.currentTimeMillis(),
        rules,
        racy,
        patience,
        leaks,
        0,
        true);
  }

  static Plan of(Subject subject, ScheduleFile file) {
    return new Plan(
        subject,
        file.seed(),
        file.startNanos(),
        file.startMillis(),
        file.rules(),
        Set.copyOf(file.racy()),
        0,
        Set.of(),
        Settings.CLIENT_MILLIS,
        true);
  }

  private static long startOf(long seed) {
    return Settings.NANOS_ORIGIN + (Dice.mix(seed) >>> 24);
  }

  Plan withPatience(long steps) {
    return with(rules, steps, clientMillis, reportsRaces);
  }

  Plan awaitingClients(long millis) {
    return with(rules, patience, millis, reportsRaces);
  }

  Plan reportingRaces(boolean reports) {
    return with(rules, patience, clientMillis, reports);
  }

  Plan coarse() {
    return with(rules.with(Rules.Granularity.COARSE), patience, clientMillis, reportsRaces);
  }

  Plan withSeed(long other) {
    return with(other, startNanos);
  }

  /** Returns this plan with another seed, which also gives enum constants other hash codes. */
  Plan reseeded(long other) {
    return with(other, startOf(other));
  }

  /** Returns this plan with the hash codes that the names of enum constants give them. */
  Plan withFixedConstants() {
    return with(seed, Settings.NANOS_ORIGIN);
  }

  private Plan with(long newSeed, long nanos) {
    return new Plan(
        subject,
        newSeed,
        nanos,
        startMillis,
        rules,
        racy,
        patience,
        leaks,
        clientMillis,
        reportsRaces);
  }

  private Plan with(Rules rules, long patience, long millis, boolean reports) {
    return new Plan(
        subject, seed, startNanos, startMillis, rules, racy, patience, leaks, millis, reports);
  }

  /**
   * Runs the subject. The caller has the detector's hooks off, and gets them back so.
   *
   * @param limitMillis the real time after which the schedule is abandoned
   */
  Outcome run(Strategy strategy, long limitMillis) {
    Points.setRacy(racy);
    boolean program = subject.isProgram();
    long nanos = program ? startNanos : VirtualClock.nextStart();
    Settings settings =
        new Settings(
            program ? Settings.Kind.PROGRAM : Settings.Kind.TEST,
            seed,
            nanos,
            program ? startMillis : VirtualClock.toMillis(nanos),
            rules,
            patience,
            limitMillis,
            leaks,
            clientMillis);
    if (!program) {
      ConstantHashes.reset(Settings.constantSalt(startNanos));
    }
    Races.pause(!reportsRaces);
    ThreadState state = Threads.current();
    state.inRuntime = false;
    try {
      return subject.run(settings, strategy);
    } finally {
      state.inRuntime = true;
    }
  }

  /** Returns the file of a schedule that has run under this plan. */
  ScheduleFile fileOf(Trace trace) {
    List<ScheduleFile.Entry> entries = trace.steps().stream().map(Plan::entryOf).toList();
    List<String> sorted = racy.stream().sorted().toList();
    return new ScheduleFile(
        subject.name(),
        seed,
        startNanos,
        startMillis,
        rules,
        sorted,
        entries,
        ProjectCode.contextOf(subject.tests()),
        List.of(),
        trace.staleChoices());
  }

  private static ScheduleFile.Entry entryOf(Decision step) {
    boolean inCall = step.call() != Point.NONE;
    return new ScheduleFile.Entry(
        step.thread(),
        step.operation(),
        step.point().text,
        inCall ? step.call().text : "",
        inCall && step.entersCall());
  }

  static List<Decision> stepsOf(ScheduleFile file) {
    return file.steps().stream()
        .map(
            entry ->
                new Decision(
                    entry.thread(),
                    entry.operation(),
                    Points.of(entry.point()),
                    entry.call().isEmpty() ? Point.NONE : Points.of(entry.call()),
                    entry.entersCall()))
        .toList();
  }
}
