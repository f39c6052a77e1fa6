package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.model.Dice;
import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.model.RecentObjects;
import dev.redflag.explore.runtime.strategy.WakeUp;
import dev.redflag.runtime.mode.replay.Rules;
import dev.redflag.runtime.mode.replay.StaleChoice;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The steps of one schedule, up to its failure. Read it only after the schedule has ended. */
public final class Trace {
  private static final int MAX_STEPS = 1 << 20;

  /** Bounds the references that the collector must visit. */
  private static final int MAX_TARGETS = 1 << 14;

  private static final int MAX_NOTIFICATIONS = 256;
  private static final long NEAR_NANOS = 1_001_000_000;

  /**
   * A wait that ended although nothing had woken its thread.
   *
   * @param step the index of the step that ended it
   * @param stalled the pending step of a thread that could have run meanwhile
   * @param nanos how far the clock advanced
   * @param polls whether the woken thread polls
   */
  public record EarlyWakeUp(
      int step, WakeUp.Kind kind, @Nullable Decision stalled, long nanos, boolean polls) {}

  /**
   * A call of {@code notify} or {@code notifyAll}.
   *
   * @param step the index of the step during which it was made
   */
  public record Notification(int step, WeakReference<?> monitor, boolean all) {}

  /**
   * A timeout that ended a wait because no thread could run.
   *
   * @param step the index of the first step after it
   * @param thread the id of the thread that gave up
   */
  public record Timeout(int step, String thread, Ending.Hang blocked) {}

  private final List<Decision> steps = new ArrayList<>();
  private final List<@Nullable WeakReference<?>> targets = new ArrayList<>();
  private final RecentObjects recentTargets = new RecentObjects(32);
  private final BitSet preempting = new BitSet();
  private final List<EarlyWakeUp> earlyWakeUps = new ArrayList<>();
  private final Set<Long> orders = new HashSet<>();
  private final List<StaleRead> staleReads = new ArrayList<>();
  private final List<Notification> notifications = new ArrayList<>();
  private @Nullable Timeout timeout;
  private long droppedValues;
  private long hash;
  private final BitSet decisions = new BitSet();
  private final Map<Integer, Object> values = new HashMap<>();

  /** The latest step, until it has a value. The running thread reads it without the lock. */
  private @Nullable Decision awaitingValue;

  private final BitSet nearDeadline = new BitSet();
  private boolean hasDeadlines;
  private boolean hasUntriedOrders;
  private InitializerTimes.@Nullable Cost slowestInitializer;
  private Ending.@Nullable Hang longWait;
  private long longestRepetition;
  private boolean truncated;
  private boolean closed;

  /**
   * Appends a step.
   *
   * @param target the object that the step uses
   * @param decided whether there were several candidates
   * @param preempts whether the thread of the previous step could have continued
   */
  void add(Decision step, @Nullable Object target, boolean decided, boolean preempts) {
    if (closed) {
      return;
    }
    hash = Dice.mix(hash + 31L * step.thread().hashCode() + step.point().text.hashCode());

    truncated |= steps.size() == MAX_STEPS;
    awaitingValue = truncated ? null : step;
    if (!truncated) {
      preempting.set(steps.size(), preempts);
      decisions.set(steps.size(), decided);
      steps.add(step);
      if (targets.size() < MAX_TARGETS) {
        targets.add(target == null ? null : referenceTo(target));
      }
    }
  }

  private WeakReference<?> referenceTo(Object target) {
    WeakReference<?> known = recentTargets.find(target);
    return known == null ? recentTargets.add(target) : known;
  }

  @Nullable Decision awaitingValue() {
    return awaitingValue;
  }

  /** Notes what the latest step has read or returned; null stands for what cannot be shown. */
  void addValue(@Nullable Object value) {
    if (awaitingValue != null && value != null) {
      values.put(steps.size() - 1, value);
    }
    awaitingValue = null;
  }

  /** Returns what a step has read or returned, as a report shows it, if that is known. */
  public @Nullable String value(int step) {
    Object value = values.get(step);
    return value == null ? null : value.toString();
  }

  /** Returns true while steps are recorded. */
  boolean isOpen() {
    return !closed && !truncated;
  }

  void addStaleRead(StaleRead read) {
    hash = Dice.mix(hash + (read.choice().lasts() ? -1 : read.choice().age()));
    staleReads.add(read);
  }

  public List<StaleRead> staleReads() {
    return staleReads;
  }

  /** Returns the decisions that repeat the stale reads. */
  public List<StaleChoice> staleChoices() {
    List<StaleChoice> choices = new ArrayList<>();
    for (StaleRead read : staleReads) {
      choices.add(read.choice());
    }
    return choices;
  }

  void setDroppedValues(long count) {
    droppedValues = count;
  }

  /** Returns how many older values the memory model has dropped because of its bounds. */
  public long droppedValues() {
    return droppedValues;
  }

  /** Notes that the next step ends a wait early. */
  void addEarlyWakeUp(WakeUp.Kind kind, @Nullable Decision stalled, long nanos, boolean polls) {
    if (isOpen()) {
      earlyWakeUps.add(new EarlyWakeUp(steps.size(), kind, stalled, nanos, polls));
    }
  }

  /** Notes that another thread's wait ends this long after the next step. */
  void addDeadline(long nanos) {
    hasDeadlines = true;
    if (nanos <= NEAR_NANOS && isOpen()) {
      nearDeadline.set(steps.size());
    }
  }

  /** Returns true if a thread took a step while another one was in a sleep or a timed wait. */
  public boolean hasDeadlines() {
    return hasDeadlines;
  }

  /** Returns true if another thread's sleep or timeout was to end within a second of a step. */
  public boolean isNearDeadline(int step) {
    return nearDeadline.get(step);
  }

  void addNotification(Object monitor, boolean all) {
    if (isOpen() && !steps.isEmpty()) {
      if (notifications.size() == MAX_NOTIFICATIONS) {
        notifications.remove(0);
      }
      notifications.add(new Notification(steps.size() - 1, referenceTo(monitor), all));
    }
  }

  /** Returns the latest notifications, oldest first. */
  public List<Notification> notifications() {
    return notifications;
  }

  void setTimeout(@Nullable Timeout latest) {
    timeout = latest;
  }

  /** Returns the latest timeout, if other threads were then blocked without one. */
  public @Nullable Timeout timeout() {
    return timeout;
  }

  void addUntriedOrder() {
    hasUntriedOrders = true;
  }

  /** Returns true if a thread has passed a point at which only a deep schedule stops. */
  public boolean hasUntriedOrders() {
    return hasUntriedOrders;
  }

  /** Notes that an operation ran before a pending one that conflicts with it. */
  void addOrder(Point first, Point second) {
    orders.add(((long) first.number << 32) | second.number);
  }

  /** Ends the trace, and drops the steps after the first ones. */
  void close(int length, long repetition) {
    if (closed) {
      return;
    }
    closed = true;
    awaitingValue = null;
    longestRepetition = repetition;
    if (length < steps.size()) {
      truncated = false;
      preempting.clear(length, steps.size());
      steps.subList(length, steps.size()).clear();
      while (!staleReads.isEmpty() && staleReads.get(staleReads.size() - 1).step() >= length) {
        staleReads.remove(staleReads.size() - 1);
      }
      while (!earlyWakeUps.isEmpty() && earlyWakeUps.get(earlyWakeUps.size() - 1).step >= length) {
        earlyWakeUps.remove(earlyWakeUps.size() - 1);
      }
    }
  }

  public List<Decision> steps() {
    return steps;
  }

  /**
   * Returns the object that a step uses, if it is known. For an object that was collected, the
   * result is a token that neighboring steps on that object share.
   */
  public @Nullable Object target(int step) {
    WeakReference<?> reference = step < targets.size() ? targets.get(step) : null;
    Object target = reference == null ? null : reference.get();
    return target == null ? reference : target;
  }

  /** Returns true if a step took the turn from a thread that could have continued. */
  public boolean preempts(int step) {
    return preempting.get(step);
  }

  public int preemptions() {
    return preempting.cardinality();
  }

  public List<EarlyWakeUp> earlyWakeUps() {
    return earlyWakeUps;
  }

  /** Returns a number for each order of two conflicting operations. */
  public Set<Long> orders() {
    return orders;
  }

  /** Returns a hash of all steps, which distinguishes the schedules of a subject. */
  public long hash() {
    return hash;
  }

  /** Returns the number of steps that had several candidates. */
  public int decisions() {
    return decisions.cardinality();
  }

  /** Returns true if a step had several candidates. */
  public boolean isDecision(int step) {
    return decisions.get(step);
  }

  /** Returns the longest run of steps without a new point, in the unit of {@link Rules}. */
  public long longestRepetition() {
    return longestRepetition;
  }

  /** Returns true if the schedule had too many steps to record. */
  public boolean isTruncated() {
    return truncated;
  }

  void setLongWait(Ending.Hang threads) {
    longWait = threads;
  }

  /**
   * Returns the threads at the first moment at which only a timeout of an hour or more was left.
   */
  public Ending.@Nullable Hang longWait() {
    return longWait;
  }

  void setSlowestInitializer(InitializerTimes.@Nullable Cost cost) {
    slowestInitializer = cost;
  }

  /** Returns the class initializer that has taken the most real time in this schedule. */
  public InitializerTimes.@Nullable Cost slowestInitializer() {
    return slowestInitializer;
  }
}
