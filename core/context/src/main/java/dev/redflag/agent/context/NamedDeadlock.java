package dev.redflag.agent.context;

import dev.redflag.agent.context.LockFields.Acquisition;
import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Evidence.Step;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.ScheduleFindings;
import dev.redflag.runtime.race.EvidenceRecord.Role;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Adds to a deadlock what the code shows: the field of each lock, and where it was taken. */
final class NamedDeadlock {
  private NamedDeadlock() {}

  /** Returns a deadlock with the names of its locks, and any other finding unchanged. */
  static Finding of(Finding finding, LockFields search) {
    if (finding.kind() != Finding.Kind.DEADLOCK) {
      return finding;
    }
    // Some thread waits for each lock of a cycle, and only the stack trace of a wait is exact.
    Map<String, String> fields = new HashMap<>();
    Map<Step, Acquisition> awaited = new HashMap<>();
    Evidence evidence = Evidence.of(finding);
    for (Step wants : evidence.steps(Role.WANTS)) {
      Acquisition request = isObject(wants) ? search.awaitedBy(wants.stack()) : null;
      if (request != null) {
        awaited.put(wants, request);
      }
      if (request != null && request.field() != null) {
        fields.putIfAbsent(wants.subject(), request.field());
      }
    }
    List<Step> steps = new ArrayList<>(evidence.steps());
    for (int i = 0; i + 1 < steps.size(); i++) {
      Step holds = steps.get(i);
      Step wants = steps.get(i + 1);
      if (holds.role() == Role.HOLDS && wants.role() == Role.WANTS && isObject(holds)) {
        List<Acquisition> earlier = search.upTo(wants.stack());
        earlier.remove(awaited.get(wants));
        earlier.removeIf(one -> !mayHaveTaken(one, holds, fields));
        if (earlier.size() == 1) {
          steps.set(
              i, new Step(Role.HOLDS, holds.thread(), holds.subject(), earlier.get(0).stack()));
        }
      }
    }
    return ScheduleFindings.withLockFields(finding, steps, fields);
  }

  /** The other locks are classes, their initializations, tasks and carriers. */
  private static boolean isObject(Step step) {
    return step.subject().contains("@");
  }

  private static boolean mayHaveTaken(Acquisition one, Step holds, Map<String, String> fields) {
    return Objects.equals(one.field(), fields.get(holds.subject()))
        && (holds.stack().isEmpty() || holds.place().equals(one.stack().get(0)));
  }
}
