package dev.redflag.analysis.finding;

import dev.redflag.analysis.finding.Evidence.Step;
import dev.redflag.analysis.finding.Finding.Confidence;
import dev.redflag.analysis.finding.Finding.Kind;
import dev.redflag.runtime.race.DeadlockRecords;
import dev.redflag.runtime.race.EvidenceRecord;
import dev.redflag.runtime.race.EvidenceRecord.Claim;
import dev.redflag.runtime.race.EvidenceRecord.Role;
import dev.redflag.text.Plural;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Builds and names the findings that have evidence: predictions, deadlocks and check-then-acts. */
@NullMarked
public final class ScheduleFindings {
  /** The name of a lock that is an object: its class and its identity hash. */
  private static final Pattern LOCK = Pattern.compile("\\S+@[0-9a-f]+");

  private ScheduleFindings() {}

  /** Completes the finding that a record would be if it were an observed race. */
  static Finding of(Finding race, EvidenceRecord record) {
    Claim claim = record.claim();
    List<Step> steps =
        Stream.of(record.steps())
            .map(
                step ->
                    new Step(
                        step.role(), step.thread(), step.subject(), Findings.frames(step.stack())))
            .toList();
    Evidence evidence =
        new Evidence(
            List.of(record.witness()),
            steps,
            record.fix(),
            claim == Claim.ACTUAL_DEADLOCK
                ? "The deadlock occurred: these threads wait for each other and cannot continue."
                : null,
            null,
            claim == Claim.ACTUAL_DEADLOCK ? Evidence.Status.OCCURRED : Evidence.Status.NONE);
    Finding finding = race.withContext(race.context().withEvidence(evidence));
    return switch (claim) {
      case PREDICTED_RACE -> finding.withConfidence(Confidence.PREDICTED);
      case SUSPECTED_RACE -> finding.withConfidence(Confidence.SUSPECTED);
      case POSSIBLE_DEADLOCK -> deadlock(finding, evidence, Confidence.POSSIBLE);
      case PREDICTED_DEADLOCK, ACTUAL_DEADLOCK -> deadlock(finding, evidence, Confidence.PROVED);
      case CHECK_THEN_ACT -> checkThenAct(finding, evidence, RaceClass.CHECK_THEN_ACT);
      case CACHE_FILL -> checkThenAct(finding, evidence, RaceClass.CACHE_FILL);
    };
  }

  /**
   * The id leaves out the lines of the requests, because the JVM reports the line of a blocked
   * thread inexactly. A deadlock thus keeps its id when it happens.
   */
  private static Finding deadlock(Finding finding, Evidence evidence, Confidence confidence) {
    if (evidence.steps().stream().anyMatch(ScheduleFindings::wantsCarrier)) {
      return starvation(finding, evidence, confidence);
    }
    String locks = sorted(evidence.steps().stream().map(step -> lockClass(step.subject())), ", ");
    String holds = sorted(evidence.steps(Role.HOLDS).stream().map(step -> place(step, true)), " ");
    String wants = sorted(evidence.steps(Role.WANTS).stream().map(step -> place(step, false)), " ");
    return as(
        finding,
        FindingId.hash(locks, holds, wants),
        locks,
        Kind.DEADLOCK,
        confidence,
        RaceClass.LOCK_ORDER);
  }

  /**
   * Returns a deadlock whose locks are named by their fields. Its id stays.
   *
   * @param fields by the name of a lock, the field that holds it, if that is known
   */
  public static Finding withLockFields(Finding f, List<Step> steps, Map<String, String> fields) {
    UnaryOperator<String> named =
        text ->
            LOCK.matcher(text)
                .replaceAll(
                    lock -> {
                      String field = fields.get(lock.group());
                      return field == null ? "$0" : "$0 in " + Matcher.quoteReplacement(field);
                    });
    Evidence seen = Evidence.of(f);
    Evidence evidence =
        new Evidence(
            seen.witness().stream().map(named).toList(),
            steps.stream()
                .map(s -> new Step(s.role(), s.thread(), named.apply(s.subject()), s.stack()))
                .toList(),
            seen.fix(),
            seen.note(),
            seen.harm(),
            seen.status());
    Stream<String> locks =
        steps.stream().map(step -> fields.getOrDefault(step.subject(), lockClass(step.subject())));
    return as(
        f.withContext(f.context().withEvidence(evidence)),
        f.id(),
        f.raceClass() == RaceClass.LOCK_ORDER ? sorted(locks, ", ") : f.variable(),
        Kind.DEADLOCK,
        f.confidence(),
        f.raceClass());
  }

  /** Returns the locks of a cycle, of which each is held while the next is wanted, or nothing. */
  public static List<String> cycleOf(Finding finding) {
    Map<String, String> next = new LinkedHashMap<>();
    List<Step> holds = Evidence.of(finding).steps(Role.HOLDS);
    List<Step> wants = Evidence.of(finding).steps(Role.WANTS);
    for (int i = 0; i < Math.min(holds.size(), wants.size()); i++) {
      next.put(holds.get(i).subject(), wants.get(i).subject());
    }
    return (finding.raceClass() != RaceClass.LOCK_ORDER || next.isEmpty())
        ? List.of()
        : Stream.iterate(holds.get(0).subject(), next::containsKey, next::get)
            .limit(next.size() + 1L)
            .map(lock -> lock.replaceFirst("^[^@ ]*\\.(?=[^.]*@)", ""))
            .toList();
  }

  private static boolean wantsCarrier(Step step) {
    return step.subject().equals(DeadlockRecords.CARRIER);
  }

  /**
   * The threads that lack a carrier vary between runs, so only the pinned ones identify the
   * finding.
   */
  private static Finding starvation(Finding finding, Evidence evidence, Confidence confidence) {
    String variable = "the carriers of virtual threads";
    Stream<Step> pinned = evidence.steps(Role.WANTS).stream().filter(step -> !wantsCarrier(step));
    String id = FindingId.hash(variable, "", sorted(pinned.map(step -> place(step, false)), " "));
    return as(finding, id, variable, Kind.DEADLOCK, confidence, RaceClass.CARRIER_STARVATION);
  }

  /** The other thread's update varies between runs, so the id leaves it out. */
  private static Finding checkThenAct(Finding finding, Evidence evidence, RaceClass pattern) {
    String id =
        FindingId.hash(
            "check-then-act " + NormalizedNames.className(finding.variable()),
            place(evidence.steps().get(0), true),
            place(evidence.steps().get(1), true));
    Confidence confidence =
        finding.context().doubt() == null ? Confidence.POSSIBLE : Confidence.SUSPECTED;
    return as(finding, id, finding.variable(), Kind.ATOMICITY, confidence, pattern);
  }

  private static Finding as(
      Finding f, String id, String variable, Kind kind, Confidence confidence, RaceClass pattern) {
    return new Finding(
        id,
        variable,
        kind,
        -1,
        confidence,
        0,
        null,
        pattern,
        null,
        0,
        f.count(),
        null,
        false,
        f.current(),
        f.earlier(),
        f.context());
  }

  private static String lockClass(String lock) {
    return NormalizedNames.className(lock.replaceFirst("@[0-9a-f]+$", ""));
  }

  private static String sorted(Stream<String> parts, String separator) {
    return parts.distinct().sorted().collect(Collectors.joining(separator));
  }

  /** The JDK's line numbers differ between its versions, so only the program's frames count. */
  private static String frame(Step step) {
    return step.stack().stream().filter(frame -> !Frames.isJdk(frame)).findFirst().orElse("?.?()");
  }

  private static String place(Step step, boolean withLine) {
    String frame = frame(step);
    String position = frame.substring(Frames.method(frame).length());
    return method(frame) + (withLine ? position : position.replaceFirst(":\\d+", ""));
  }

  private static String method(String frame) {
    String className = Frames.className(frame);
    String method = Frames.method(frame).substring(className.length()).replaceFirst("^\\.", "");
    return NormalizedNames.className(className) + "." + NormalizedNames.method(method);
  }

  /**
   * Returns the name of a deadlock or check-then-act in suppression files: the methods that request
   * the locks, sorted and joined by {@code +}, or the method that acts.
   */
  public static String name(Finding finding) {
    Role role = finding.kind() == Kind.DEADLOCK ? Role.WANTS : Role.ACT;
    return sorted(
        Evidence.of(finding).steps(role).stream()
            .filter(step -> !wantsCarrier(step))
            .map(step -> method(frame(step))),
        "+");
  }

  /** Returns the methods of all steps of a finding. */
  public static List<String> methods(Finding finding) {
    return Evidence.of(finding).steps().stream().map(step -> method(frame(step))).toList();
  }

  /** Counts findings by their kind, as in {@code 2 data races and 1 deadlock}. */
  public static String count(List<Finding> findings) {
    Map<String, Long> counts =
        findings.stream()
            .collect(
                Collectors.groupingBy(
                    f -> f.kind().noun(), LinkedHashMap::new, Collectors.counting()));
    return counts.isEmpty()
        ? "0 data races"
        : counts.entrySet().stream()
            .map(entry -> Plural.of(entry.getValue(), entry.getKey()))
            .collect(Collectors.joining(" and "));
  }

  /** Says why a finding with evidence was reported, or returns null for an observed race. */
  static @Nullable String explain(Finding finding) {
    Evidence evidence = finding.context().evidence();
    if (evidence == null) {
      return null;
    }
    String note = evidence.note() == null ? "" : evidence.note();
    String harm = evidence.harm() == null ? "" : " The outcome differed: " + evidence.harm() + ".";
    if (finding.confidence() == Confidence.PROVED && !note.isEmpty()) {
      return note + harm;
    } else if (finding.raceClass() == RaceClass.CARRIER_STARVATION) {
      return "Possible, not proved: no virtual thread could run for ten seconds, but a platform thread may still end one of these waits.";
    }
    String reason =
        switch (finding.kind()) {
          case DEADLOCK ->
              finding.confidence() == Confidence.PROVED
                  ? "Proved: another schedule of this run ends in this deadlock."
                  : "Possible, not proved: the threads take these locks in a cyclic order, and no common lock, thread start, join or handover keeps them apart.";
          case ATOMICITY ->
              (finding.current().operation() == null
                      ? "The field is volatile, but no lock covers the read and the write, so the other thread can update it between them."
                      : "Each call is thread-safe, but no lock covers both, so the other thread can update the container between them.")
                  + (finding.context().doubt() == null ? "" : " " + finding.context().doubt());
          case FIELD, STATIC, ARRAY, OBJECT ->
              evidence.witness().isEmpty()
                  ? "Suspected, not proved: the accesses hold no common lock, and only locks ordered them in this run. No schedule is known in which they race; redflag confirm tries to force one."
                  : "Predicted: only a lock ordered the two accesses in this run, and they race in another schedule of it.";
        };
    return (reason + " " + note).strip() + harm;
  }
}
