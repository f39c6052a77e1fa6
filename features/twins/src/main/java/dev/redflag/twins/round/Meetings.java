package dev.redflag.twins.round;

import dev.redflag.agent.context.CallStack;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.runtime.mode.twins.TwinSites;
import dev.redflag.runtime.thread.OwnPackages;
import dev.redflag.runtime.thread.Threads;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the twins of one test in step. Callers have the hooks off, so a meeting is no
 * happens-before edge.
 */
final class Meetings {
  /*
   * If one twin ran ahead, any lock that both take later would order their accesses. So the first
   * thread at a site waits until a second one is there. Neither can then acquire anything that the
   * other released after its access. In lazy initialization, both have seen the empty field.
   *
   * Any thread takes part, because a server's threads run the twins' requests. Two threads that
   * have met are partners. If partners come to different sites, the one that is behind goes on.
   *
   * A meeting only changes the schedule, so its time limits never change what is checked.
   */

  private static final long TWIN_NANOS = 1_000_000_000;
  private static final long OTHER_NANOS = 300_000_000;
  private static final long COLD_NANOS = 10_000_000_000L;
  private static final long SPIN_NANOS = 200_000;

  /** How long the first request at a site waits for a twin that may still be sending its own. */
  private static final long REQUEST_NANOS = 2_000_000_000;

  /** After so many waits in vain, the twins, or the other threads, stop waiting in this test. */
  private static final int TIMEOUTS = 2;

  private final class Visitor {
    final Waits partnerWaits = new Waits(rounds.roles);
    final Thread thread = Thread.currentThread();

    /** The sites that the thread has passed in a class initializer. Only the thread uses them. */
    final List<Integer> postponed = new ArrayList<>();

    volatile int waitsAt = -1;
    @Nullable Thread partner;
    @Nullable List<StackTraceElement> position;
  }

  private final Twin first;
  private final Twin second;
  private final Rounds rounds;
  private final @Nullable SessionTurns turns;

  /** By site, the number of tests that have reached it. Guarded by this object, like the rest. */
  private final char[] attempts;

  private final IdentityHashMap<Thread, Visitor> visitors = new IdentityHashMap<>();
  private final Map<Integer, Visitor> waiting = new HashMap<>();
  private int timeoutsOfTwins;
  private int timeoutsOfOthers;

  /** Creates the meetings of two twins, given their turns if only one may run at a time. */
  Meetings(Twin first, Twin second, Rounds rounds, @Nullable SessionTurns turns) {
    this.turns = turns;
    this.first = first;
    this.second = second;
    this.rounds = rounds;
    this.attempts = rounds.attempts;
  }

  /** Returns true if no test has passed a site yet, and the current thread may wait there. */
  synchronized boolean isFirstAttempt(int site) {
    return attempts[site] == 0 && !isInInitializer();
  }

  /** Waits for a second thread at a site, if that is worth trying. */
  @SuppressWarnings("ThreadPriorityCheck") // The other twin may need this core.
  void arrive(int site) {
    Twin other = otherTwin();
    SessionTurns own = other == null ? null : turns;
    if (own != null && isDue(attempts[site]) && !SessionTurns.maySwitch()) {
      TwinSites.close(site);
      return;
    }
    Visitor me = register(site, other);
    if (me == null) {
      return;
    } else if (own != null) {
      own.give();
    }
    long start = System.nanoTime();
    try {
      while (me.waitsAt == site && mayCome(other, me) && System.nanoTime() - start < SPIN_NANOS) {
        Thread.yield();
      }
      if (me.waitsAt == site) {
        await(me, site, other, start);
      }
    } catch (InterruptedException e) {
      me.thread.interrupt();
    } finally {
      if (me.waitsAt == site) {
        leave(me);
      }
      if (own != null) {
        own.take();
      }
    }
  }

  /** Returns the current thread's record if it must wait, and null if it goes on. */
  private synchronized @Nullable Visitor register(int site, @Nullable Twin other) {
    if (!TwinSites.isOpen(site)) {
      return null;
    } else if (!isDue(attempts[site])) {
      pass(site);
      return null;
    }
    Visitor me = visitors.computeIfAbsent(Thread.currentThread(), thread -> new Visitor());
    if (!me.postponed.isEmpty() && tryPostpone(me, site)) {
      return null;
    }
    Visitor there = waiting.get(site);
    if (there != null) {
      me.partner = there.thread;
      there.partner = me.thread;
      me.partnerWaits.reset();
      there.partnerWaits.reset();
      leave(there);
      return null;
    }
    me.partner = other == null ? me.partner : other.worker;
    Visitor partner = visitors.get(me.partner);
    boolean hasDiverged = partner != null && partner.waitsAt >= 0;
    if (hasDiverged && tryPostpone(me, site)) {
      return null;
    }
    if ((other == null ? timeoutsOfOthers : timeoutsOfTwins) >= TIMEOUTS
        || (!hasDiverged && me.partnerWaits.awaitsDatabase())
        || (partner != null && hasDiverged && !isAheadOf(partner))) {
      pass(site);
      return null;
    }
    if (partner != null) {
      leave(partner);
    }
    me.waitsAt = site;
    me.position = null;
    waiting.put(site, me);
    return me;
  }

  /** Meetings are expensive, so a site has them in its first tests, and then ever more rarely. */
  private static boolean isDue(int attempt) {
    return attempt < 3
        || (Integer.bitCount(attempt) == 1 && Integer.numberOfTrailingZeros(attempt) % 2 == 0);
  }

  private synchronized void await(Visitor me, int site, @Nullable Twin other, long start)
      throws InterruptedException {
    if (me.waitsAt == site && tryPostpone(me, site)) {
      waiting.remove(site);
      me.waitsAt = -1;
    }
    long busy = 0;
    for (int polls = 0;
        me.waitsAt == site && mayCome(other, me) && !isPartnerHeldUp(me, polls);
        polls++) {
      long now = System.nanoTime();
      busy = Math.max(busy, isBusyInAgent(me.partner) ? now - start : rounds.lastClassLoad - start);
      if (other == null
          && attempts[site] == 0
          && now - start < REQUEST_NANOS
          && isAnyTwinRunning()) {
        busy = now - start;
      }
      if (hasWaitedInVain(other != null, now - start, now - start - busy)) {
        timeoutsOfTwins += other == null ? 0 : 1;
        timeoutsOfOthers += other == null ? 1 : 0;
        return;
      }
      wait(1);
    }
  }

  /** A stack trace stops the partner, so one that seems to run is observed only rarely. */
  private static boolean isPartnerHeldUp(Visitor me, int polls) {
    Thread partner = me.partner;
    if (partner == null) {
      return false;
    }
    boolean mayWait = me.partnerWaits.wasWaiting() || partner.getState() != Thread.State.RUNNABLE;
    return (mayWait ? polls % 8 == 0 : polls % 32 == 31)
        && me.partnerWaits.observe(partner) != Waits.Kind.OTHER;
  }

  /**
   * Returns true if a thread is to stop waiting. The other thread may be on its way through cold
   * code, or may be recording a race.
   *
   * @param sinceBusy the nanoseconds since a class was loaded, or the partner worked in the agent
   */
  static boolean hasWaitedInVain(boolean isTwin, long waited, long sinceBusy) {
    return waited > COLD_NANOS || Math.min(waited, sinceBusy) > (isTwin ? TWIN_NANOS : OTHER_NANOS);
  }

  /** No thread can follow another into a class initializer. Its sites open again after it. */
  private static boolean tryPostpone(Visitor me, int site) {
    if (isInInitializer()) {
      me.postponed.add(site);
      TwinSites.close(site);
      return true;
    }
    me.postponed.forEach(TwinSites::open);
    me.postponed.clear();
    return false;
  }

  private boolean mayCome(@Nullable Twin other, Visitor me) {
    if (other == null ? (first.isParked() || second.isParked()) : other.isParked()) {
      return false;
    }
    Thread partner = me.partner;
    Thread.State state = partner == null ? Thread.State.RUNNABLE : partner.getState();
    boolean needsMyLock =
        (state == Thread.State.BLOCKED || state == Thread.State.WAITING)
            && Threads.current().locks.size() > 0
            && !Waits.isInAgent(partner);
    return !needsMyLock && state != Thread.State.TERMINATED;
  }

  private synchronized void leave(Visitor visitor) {
    int site = visitor.waitsAt;
    if (site >= 0) {
      waiting.remove(site);
      pass(site);
      visitor.waitsAt = -1;
      notifyAll();
    }
  }

  private void pass(int site) {
    attempts[site]++;
    TwinSites.close(site);
  }

  private @Nullable Twin otherTwin() {
    Thread current = Thread.currentThread();
    if (current.equals(first.worker)) {
      return second;
    }
    return current.equals(second.worker) ? first : null;
  }

  private boolean isAnyTwinRunning() {
    return first.worker.getState() == Thread.State.RUNNABLE
        || second.worker.getState() == Thread.State.RUNNABLE;
  }

  private boolean isBusyInAgent(@Nullable Thread partner) {
    Visitor visitor = visitors.get(partner);
    return Waits.isInAgent(partner) && (visitor == null || visitor.waitsAt < 0);
  }

  /** Compares the lines in the outermost frame in which two stack traces differ. */
  private static boolean isAheadOf(Visitor partner) {
    if (partner.position == null) {
      partner.position = positionOf(partner.thread);
    }
    List<StackTraceElement> theirs = partner.position;
    List<StackTraceElement> mine = positionOf(Thread.currentThread());
    for (int i = 0; i < Math.min(mine.size(), theirs.size()); i++) {
      if (!mine.get(i).equals(theirs.get(i))) {
        return mine.get(i).getLineNumber() > theirs.get(i).getLineNumber();
      }
    }
    return mine.size() < theirs.size();
  }

  private static List<StackTraceElement> positionOf(Thread thread) {
    List<StackTraceElement> frames = new ArrayList<>();
    for (StackTraceElement frame : thread.getStackTrace()) {
      if (!Frames.isFramework(frame.getClassName())
          && !OwnPackages.contains(frame.getClassName())) {
        frames.add(frame);
      }
    }
    Collections.reverse(frames);
    return frames;
  }

  private static boolean isInInitializer() {
    return CallStack.contains(CallStack::isInitializer);
  }
}
