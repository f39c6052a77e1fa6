package dev.redflag.explore.story;

import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.schedule.Trace;
import dev.redflag.runtime.mode.replay.Operation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Folds a trace into episodes: one for each thing that a thread does at a line of the project. */
final class Episodes {
  /**
   * Consecutive steps of one thread at one site.
   *
   * @param first the index of the first step
   * @param end the index after the last step
   * @param preempts whether the previous thread could have continued
   */
  record Episode(Decision step, int first, int end, boolean preempts, @Nullable Object target) {
    String thread() {
      return step.thread();
    }

    boolean contains(int index) {
      return first <= index && index < end;
    }

    boolean isInProject() {
      return step.site() != Point.NONE;
    }
  }

  private Episodes() {}

  /**
   * Returns the episodes. A turn without project code has one, and any other turn only those in it.
   */
  static List<Episode> of(Trace trace) {
    List<Decision> steps = trace.steps();
    List<Episode> episodes = new ArrayList<>();
    for (int first = 0, end; first < steps.size(); first = end) {
      end = first + 1;
      while (end < steps.size() && steps.get(end).thread().equals(steps.get(first).thread())) {
        end++;
      }
      List<Episode> turn = ofTurn(trace, first, end);
      if (turn.isEmpty()) {
        turn.add(
            new Episode(steps.get(first), first, end, trace.preempts(first), trace.target(first)));
      }
      episodes.addAll(turn);
    }
    return episodes;
  }

  private static List<Episode> ofTurn(Trace trace, int turnStart, int turnEnd) {
    List<Decision> steps = trace.steps();
    List<Episode> turn = new ArrayList<>();
    for (int first = turnStart, end; first < turnEnd; first = end) {
      Decision step = steps.get(first);
      end = first + 1;
      while (end < turnEnd && continues(step, steps.get(end))) {
        end++;
      }
      if (step.site() != Point.NONE && step.operation() != Operation.END) {
        boolean preempts = turn.isEmpty() && trace.preempts(turnStart);
        turn.add(new Episode(step, first, end, preempts, trace.target(first)));
      }
    }
    return turn;
  }

  private static boolean continues(Decision first, Decision later) {
    return later.site().location.equals(first.site().location)
        && later.site().subject.equals(first.site().subject)
        && !later.isDecisive()
        && later.operation() != Operation.SPURIOUS;
  }
}
