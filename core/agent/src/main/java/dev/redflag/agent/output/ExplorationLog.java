package dev.redflag.agent.output;

import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.run.Run;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Collects the results of this JVM's explorations for its report. Safe for several threads. */
@NullMarked
public final class ExplorationLog {
  private final JvmFindings findings;

  /** By field, or by the method of a racy array access or call, the harm that its race did. */
  private final Map<String, String> harms = new HashMap<>();

  private final Supplier<Run> present;
  private final Runnable save;
  private final List<Exploration> finished = new ArrayList<>();
  private @Nullable Exploration current;

  ExplorationLog(JvmFindings findings, Supplier<Run> present, Runnable save) {
    this.save = save;
    this.findings = findings;
    this.present = present;
  }

  /** Returns the findings of this JVM so far. */
  public List<Finding> findings() {
    return findings.all();
  }

  /** Returns the report of this JVM so far. */
  public Run report() {
    return present.get();
  }

  /** Stores the results so far, so that they survive a build that is killed. */
  public void save() {
    save.run();
  }

  /** Sets the state of the running exploration, which is reported if the JVM ends meanwhile. */
  public synchronized void update(Exploration running) {
    current = running;
  }

  /** Adds a finished exploration. It replaces the running one. */
  public synchronized void add(Exploration exploration) {
    finished.add(exploration);
    current = null;
  }

  /** Returns true if a program or a test was explored. */
  public boolean hasExplored() {
    return tests().stream().anyMatch(ExploredTest::isExplored);
  }

  /** Returns true if the total time has left out a test. */
  public boolean hasRunOutOfTime() {
    return tests().stream().anyMatch(ExploredTest::isOutOfTime);
  }

  /** Returns the reason of a subject that has run without ending a schedule, if there is one. */
  public Optional<Reason> whyNoneEnded() {
    return tests().stream()
        .filter(
            test -> test.has(Reason.Cause.NONE_ENDED) || test.has(Reason.Cause.NONE_ENDED_IN_TIME))
        .flatMap(test -> Stream.ofNullable(test.reason()))
        .findFirst();
  }

  private synchronized List<ExploredTest> tests() {
    return Stream.concat(finished.stream(), Stream.ofNullable(current))
        .flatMap(part -> part.tests().stream())
        .toList();
  }

  /** Marks the races on a field, or those on arrays and JDK objects in a method, as harmful. */
  public synchronized void addHarm(String fieldOrMethod, String harm) {
    harms.putIfAbsent(fieldOrMethod, harm);
  }

  /** Returns a run with what was explored. */
  synchronized Run addTo(Run run) {
    List<Exploration> parts = Stream.concat(finished.stream(), Stream.ofNullable(current)).toList();
    Run explored = parts.isEmpty() ? run : run.withExploration(Exploration.merge(parts));
    return harms.isEmpty()
        ? explored
        : explored.withFindings(run.findings().stream().map(this::withHarm).toList());
  }

  private Finding withHarm(Finding finding) {
    String harm = harms.get(finding.variable());
    if (finding.kind() == Finding.Kind.ARRAY || finding.kind() == Finding.Kind.OBJECT) {
      for (FindingAccess access : finding.accesses()) {
        boolean looks = harm == null && !access.stack().isEmpty();
        harm = looks ? harms.get(Frames.method(access.stack().get(0))) : harm;
      }
    }
    if (harm == null) {
      return finding;
    }
    Evidence evidence = Evidence.of(finding).withOutcome("Exploration made a schedule fail.", harm);
    return finding.withContext(finding.context().withEvidence(evidence));
  }
}
