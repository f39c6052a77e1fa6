package dev.redflag.explore.runtime.strategy;

import dev.redflag.explore.runtime.model.Decision;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The recorded steps that a {@link Replay} has not yet repeated or given up. */
final class Script {
  /** How many steps of a thread are searched for one that the program takes earlier. */
  private static final int LOOK_AHEAD = 200;

  private final List<Decision> steps;
  private final boolean version1;

  /** For each step, the index of its thread's next step, or the number of steps. */
  private final int[] successors;

  /**
   * For each step, the index of its thread's first decisive step from there on, or the number of
   * steps.
   */
  private final int[] decisive;

  /** By thread, the index of its first remaining step. */
  private final Map<String, Integer> firsts = new HashMap<>();

  private int next;

  /**
   * Creates a script.
   *
   * @param version1 whether the steps lack their calls and do not distinguish the project's code
   */
  Script(List<Decision> steps, boolean version1) {
    this.steps = steps;
    this.version1 = version1;
    this.successors = new int[steps.size()];
    this.decisive = new int[steps.size() + 1];
    decisive[steps.size()] = steps.size();
    for (int i = steps.size() - 1; i >= 0; i--) {
      Integer later = firsts.put(steps.get(i).thread(), i);
      successors[i] = later == null ? steps.size() : later;
      decisive[i] = isDecisive(steps.get(i)) ? i : decisive[successors[i]];
    }
  }

  int position() {
    return next;
  }

  /** Returns the next step, if one remains. */
  @Nullable Decision peek() {
    return next < steps.size() ? steps.get(next) : null;
  }

  void advance() {
    firsts.put(steps.get(next).thread(), successors[next]);
    next++;
  }

  /** Returns true if a replay must repeat this step in its order. */
  boolean isDecisive(Decision step) {
    return version1 ? step.isAtPoint() : step.isDecisive();
  }

  /** Returns true if two steps differ at most in their threads and line numbers. */
  boolean matches(Decision one, Decision other) {
    boolean sameCall = version1 || one.call().matches(other.call());
    if (one.resumes() && other.resumes()) {
      return sameCall;
    } else if (!version1 && isLibraryCall(one) && isLibraryCall(other)) {
      return sameCall;
    }
    return one.operation() == other.operation()
        && sameCall
        && (!one.isAtPoint() || one.point().matches(other.point()));
  }

  private static boolean isLibraryCall(Decision step) {
    return step.isDecisive() && !step.isInProject();
  }

  /**
   * Returns true if a thread's remaining steps contain one. A step that is not decisive must come
   * before the next decisive one.
   */
  boolean contains(String thread, Decision wanted) {
    int index = firsts.getOrDefault(thread, steps.size());
    for (int left = LOOK_AHEAD; left > 0 && index < steps.size(); index = successors[index]) {
      Decision step = steps.get(index);
      if (matches(step, wanted)) {
        return true;
      } else if (isDecisive(step) && !isDecisive(wanted)) {
        return false;
      }
      left--;
    }
    return false;
  }

  /** Returns true if a step is the next decisive one of a thread. */
  boolean expects(String thread, Decision wanted) {
    int index = decisive[firsts.getOrDefault(thread, steps.size())];
    return index < steps.size() && matches(steps.get(index), wanted);
  }
}
