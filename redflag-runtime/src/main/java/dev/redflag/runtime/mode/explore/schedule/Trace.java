package dev.redflag.runtime.mode.explore.schedule;

import dev.redflag.runtime.mode.explore.model.Dice;
import dev.redflag.runtime.mode.explore.model.Step;
import java.util.ArrayList;
import java.util.List;

/** The steps of one schedule, up to its failure. Read it only after the schedule has ended. */
public final class Trace {
  private static final int MAX_STEPS = 1 << 20;

  private final List<Step> steps = new ArrayList<>();
  private final List<Boolean> preempting = new ArrayList<>();
  private int preemptions;
  private long hash;
  private int decisions;
  private boolean truncated;
  private boolean closed;

  /**
   * Appends a step.
   *
   * @param decided whether there were several candidates
   * @param preempts whether the thread of the previous step could have continued
   */
  void add(Step step, boolean decided, boolean preempts) {
    if (closed) {
      return;
    }
    hash = Dice.mix(hash + 31L * step.thread().hashCode() + step.point().number);
    decisions += decided ? 1 : 0;
    truncated |= steps.size() == MAX_STEPS;
    if (!truncated) {
      preempting.add(preempts);
      preemptions += preempts ? 1 : 0;
      steps.add(step);
    }
  }

  void close() {
    closed = true;
  }

  public List<Step> steps() {
    return steps;
  }

  /** Returns true if a step took the turn from a thread that could have continued. */
  public boolean preempts(int step) {
    return preempting.get(step);
  }

  public int preemptions() {
    return preemptions;
  }

  /** Returns a hash of all steps, which distinguishes the schedules of one JVM. */
  public long hash() {
    return hash;
  }

  /** Returns the number of steps that had several candidates. */
  public int decisions() {
    return decisions;
  }

  /** Returns true if the schedule had too many steps to record. */
  public boolean isTruncated() {
    return truncated;
  }
}
