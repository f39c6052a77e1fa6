package dev.redflag.explore.runtime.strategy;

import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.runtime.mode.replay.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Repeats recorded steps. It keeps the order of the {@linkplain Decision#isDecisive decisive} ones,
 * and tolerates that a library takes more steps, fewer steps, or uses another thread of its pool.
 * After the last step, it switches threads only when it must.
 */
public final class Replay extends Guided {
  /** The ticks of the watchdog for which one step waits for its stalled thread. */
  private static final int MAX_WAITS = 250;

  /** The steps that threads may take to reach the next recorded one. */
  private static final int MAX_EXTRA_STEPS = 20_000;

  /**
   * The first decisive step that the program did not take.
   *
   * @param actual what the thread did instead, if it could run
   */
  public record Difference(int index, Decision expected, @Nullable Decision actual) {}

  private final Script script;
  private final boolean version1;

  /** By the id of a recorded thread, the id of the other thread that takes its steps. */
  private final Map<String, String> actors = new HashMap<>();

  private @Nullable Difference difference;
  private int waits;
  private int extraSteps;

  /**
   * Creates the strategy.
   *
   * @param version1 whether the steps come from a schedule file of version 1
   */
  public Replay(List<Decision> steps, boolean version1) {
    super(List.of(), List.of(), Map.of());
    this.script = new Script(steps, version1);
    this.version1 = version1;
  }

  /** Returns the first difference from the recording. Call it after the schedule has ended. */
  public @Nullable Difference difference() {
    for (Decision left = script.peek(); left != null; left = script.peek()) {
      giveUp(left, null);
    }
    return difference;
  }

  @Override
  public boolean hasReplayedAll() {
    return !isFollowing();
  }

  @Override
  protected boolean isFollowing() {
    return script.peek() != null;
  }

  @Override
  public @Nullable WakeUp wakeEarly(
      List<ProgramThread> ready, List<ProgramThread> waiting, long now) {
    Decision expected = skipObsoleteSteps(ready, waiting);
    if (expected == null) {
      return super.wakeEarly(ready, waiting, now);
    }
    ProgramThread blocked = find(waiting, actorOf(expected.thread()));
    WakeUp.Kind kind = blocked == null ? null : earlyKind(expected, blocked);
    if (blocked == null || kind == null || (ready.isEmpty() && kind != WakeUp.Kind.SPURIOUS)) {
      return null;
    }
    advance();
    return new WakeUp(run(blocked), kind);
  }

  private WakeUp.@Nullable Kind earlyKind(Decision expected, ProgramThread blocked) {
    WakeUp.Kind kind = null;
    if (expected.operation() == Operation.SPURIOUS) {
      kind = WakeUp.Kind.SPURIOUS;
    } else if (expected.operation() == Operation.TIMEOUT || (version1 && expected.resumes())) {
      kind = WakeUp.Kind.TIMEOUT;
    }
    boolean fits = kind != null && canWake(blocked, kind);
    return (fits && script.matches(expected, Decision.pendingIn(blocked))) ? kind : null;
  }

  @Override
  public boolean waitsForOutside(List<ProgramThread> waiting) {
    Decision expected = script.peek();
    ProgramThread actor = expected == null ? null : find(waiting, actorOf(expected.thread()));
    return actor != null && !actor.isBlocked() && ++waits < MAX_WAITS;
  }

  /** Drops the next steps while they are not decisive and their threads will not take them. */
  private @Nullable Decision skipObsoleteSteps(
      List<ProgramThread> ready, List<ProgramThread> waiting) {
    for (Decision expected = script.peek(); expected != null; expected = script.peek()) {
      ProgramThread actor = find(ready, actorOf(expected.thread()));
      ProgramThread absent = find(waiting, actorOf(expected.thread()));
      boolean obsolete;
      if (actor != null) {
        Decision pending = Decision.pendingIn(actor);
        obsolete =
            !script.matches(expected, pending)
                && (script.isDecisive(pending)
                    || actor.priority < 0
                    || script.contains(expected.thread(), pending));
      } else {
        boolean comes =
            absent != null && (!absent.isBlocked() || earlyKind(expected, absent) != null);
        obsolete = !ready.isEmpty() && !(comes && waits < MAX_WAITS);
      }
      if (!obsolete || script.isDecisive(expected)) {
        return expected;
      }
      advance();
    }
    return null;
  }

  @Override
  public ProgramThread choose(List<ProgramThread> candidates) {
    for (Decision expected = script.peek(); expected != null; expected = script.peek()) {
      ProgramThread actor = find(candidates, actorOf(expected.thread()));
      Decision pending = actor == null ? null : Decision.pendingIn(actor);
      if (actor != null && pending != null && script.matches(expected, pending)) {
        advance();
        return run(actor);
      } else if (script.isDecisive(expected) && tryRecast(expected, actor, candidates)) {
        continue;
      }
      ProgramThread extra =
          extraSteps < MAX_EXTRA_STEPS ? toward(expected, actor, candidates) : null;
      if (extra != null) {
        extraSteps++;
        if (extra == actor && pending != null && script.isDecisive(pending)) {
          differ(expected, pending);
        }
        return run(extra);
      }
      giveUp(expected, pending);
    }
    return super.choose(candidates);
  }

  /** Gives the steps of a recorded thread to the candidate that is about to take the next one. */
  private boolean tryRecast(
      Decision expected, @Nullable ProgramThread actor, List<ProgramThread> candidates) {
    if (actor != null && !script.isDecisive(Decision.pendingIn(actor))) {
      return false;
    }
    for (ProgramThread other : candidates) {
      Decision pending = Decision.pendingIn(other);
      String role = roleOf(other.id);
      if (script.matches(expected, pending) && !script.expects(role, pending)) {
        actors.put(role, actorOf(expected.thread()));
        actors.put(expected.thread(), other.id);
        return true;
      }
    }
    return false;
  }

  /** Returns the thread whose unrecorded step may lead to the expected one, if there is one. */
  private @Nullable ProgramThread toward(
      Decision expected, @Nullable ProgramThread actor, List<ProgramThread> candidates) {
    boolean spins = actor != null && actor.priority < 0;
    if (actor != null && !spins) {
      Decision pending = Decision.pendingIn(actor);
      boolean early = script.isDecisive(pending) && !script.isDecisive(expected);
      return (early || script.contains(expected.thread(), pending)) ? null : actor;
    } else if (!script.isDecisive(expected)) {
      return null;
    }
    ProgramThread best = null;
    for (ProgramThread other : candidates) {
      Decision pending = Decision.pendingIn(other);
      boolean free = !script.isDecisive(pending) || !script.contains(roleOf(other.id), pending);
      best = (free && (best == null || other.priority > best.priority)) ? other : best;
    }
    return best;
  }

  @Override
  public ProgramThread chooseWaiter(List<ProgramThread> waiters) {
    Decision expected = script.peek();
    ProgramThread wanted = expected == null ? null : find(waiters, actorOf(expected.thread()));
    if (expected == null || wanted == null || expected.operation() != Operation.NOTIFIED) {
      return super.chooseWaiter(waiters);
    }
    advance();
    return wanted;
  }

  private void advance() {
    script.advance();
    waits = 0;
    extraSteps = 0;
  }

  private void giveUp(Decision expected, @Nullable Decision actual) {
    if (script.isDecisive(expected)) {
      differ(expected, actual);
    }
    advance();
  }

  private void differ(Decision expected, @Nullable Decision actual) {
    if (difference == null) {
      difference = new Difference(script.position(), expected, actual);
    }
  }

  private String actorOf(String role) {
    return actors.getOrDefault(role, role);
  }

  @Override
  protected String roleOf(String actor) {
    for (Map.Entry<String, String> cast : actors.entrySet()) {
      if (cast.getValue().equals(actor)) {
        return cast.getKey();
      }
    }
    return actor;
  }
}
