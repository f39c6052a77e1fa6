package dev.redflag.agent.mode.fast;

import dev.redflag.runtime.mode.fast.Gates;
import org.jspecify.annotations.NullMarked;

/**
 * The policy for re-arming retired sites. All times are in nanoseconds, and a set of gates is a
 * {@code long}.
 *
 * <p>One <em>cycle</em> opens some gates with new credit, closes them when the threads have stopped
 * reaching fresh sites or the account is empty, and waits until the JIT compiler has recovered. Its
 * cost is the window plus the compiler's time, and is charged to an account that the budget fills.
 * Gates are requested when a thread starts and when a cold write hits a retired field. What the
 * account has to spare goes to the gates in rotation. Nothing is spent while the program has only
 * one thread.
 *
 * <p>The compiler's time includes the program's own warm-up, so an early cycle leaves a debt. Until
 * a window has seen several busy threads, a new thread therefore gets a cycle despite that debt.
 *
 * <p>Tests start too often for a cycle each. From the first test on, the project's gates stay open,
 * and each test only renews their credit. The checks that this causes are charged to a second
 * account, which then gets half of the budget.
 */
@NullMarked
final class Rearming {
  static final long MILLISECOND = 1_000_000;

  /** The gates of a cycle close when no thread has reached a fresh site for this long. */
  static final long WINDOW = 100 * MILLISECOND;

  /** What each account holds at first, and at most. */
  static final long ALLOWANCE = 1_000 * MILLISECOND;

  /** The shortest time between the end of a cycle and a cycle of the rotation. */
  static final long ROTATION_PAUSE = 1_000 * MILLISECOND;

  /** The compiler has recovered when it is busy for less than a fifth of such a period. */
  private static final long RECOVERY_PERIOD = 300 * MILLISECOND;

  /** Later compilations are taken to be the program's own. */
  private static final long MAX_RECOVERY = 5_000 * MILLISECOND;

  /** A gate that is not in use yet opens for free, and its sites may retire during the window. */
  private static final long ALL_GATES = -1L;

  /** The assumed cost of one check. */
  private static final long CHECK = 100;

  /** What the policy observes and controls. */
  interface Jvm {
    /** Returns the gates that have a retired site. */
    long gatesInUse();

    /** Returns the gates that cold writes have requested since the last call. */
    long takeRequests();

    /** Returns a number that grows when a thread starts. It is 0 while there is only one thread. */
    long threadsStarted();

    /** Returns true if several threads have done substantial work. */
    boolean hasBusyThreads();

    /** Returns a number that keeps changing while threads find sites with fresh credit. */
    int progress();

    /** Returns the time that the JIT compiler has used. */
    long compilerTime();

    void setOpen(long gates, boolean open);

    /** Renews the credit behind gates, and returns how many checks the old credit was spent on. */
    long renewCredit(long gates);
  }

  private enum Phase {
    IDLE,
    OPEN,
    RECOVERING
  }

  private final Jvm jvm;
  private final double budget;

  private Phase phase = Phase.IDLE;
  private long phaseStart;
  private long lastTick;
  private long periodStart;
  private long compilerTime;

  /** The time for which gates may still be open in cycles that ignore the account. */
  private long startUp;

  private long threads;
  private int progress;
  private long lastProgress;
  private long cycleAccount;
  private long testAccount;
  private boolean testing;
  private long requested;
  private long cycleGates;
  private long cycleCost;
  private long costPerGate = ALLOWANCE / Long.SIZE;
  private int nextInRotation;
  private long rearmings;

  /** Creates the policy for a budget, which is a share of the elapsed time from 0 to 1. */
  Rearming(Jvm jvm, double budget, long now) {
    this.jvm = jvm;
    this.budget = budget;
    phaseStart = now;
    lastTick = now;
    threads = jvm.threadsStarted();
    cycleAccount = budget > 0 ? ALLOWANCE : 0;
    testAccount = cycleAccount;
    startUp = cycleAccount;
  }

  /** Advances the policy. It is called several times per window. */
  synchronized void tick(long now) {
    long income = (long) ((now - lastTick) * (testing ? budget / 2 : budget));
    lastTick = now;
    cycleAccount = Math.min(ALLOWANCE, cycleAccount + income);
    testAccount = Math.min(ALLOWANCE, testAccount + income);

    long started = jvm.threadsStarted();
    boolean newThread = started != threads;
    threads = started;
    requested |= jvm.takeRequests();
    if (newThread && phase == Phase.OPEN && cycleGates == ALL_GATES) {
      lastProgress = now; // The new thread has fresh credit behind the open gates.
    } else if (newThread) {
      requested = ALL_GATES;
    }
    if (progress != jvm.progress()) {
      progress = jvm.progress();
      lastProgress = now;
    }
    if (started > 0 && (phase == Phase.IDLE || (phase == Phase.RECOVERING && isStartingUp()))) {
      open(now);
    } else if (phase == Phase.OPEN && isWindowOver(now)) {
      close(now);
    } else if (phase == Phase.RECOVERING && now - periodStart >= RECOVERY_PERIOD) {
      chargeCompiler(now);
    }
  }

  /** Returns true if a new thread is waiting for a cycle that ignores the account. */
  private boolean isStartingUp() {
    return startUp > 0 && requested == ALL_GATES;
  }

  private boolean isWindowOver(long now) {
    long open = now - phaseStart;
    return open >= WINDOW
        && (now - lastProgress >= WINDOW || open >= Math.max(startUp, cycleAccount));
  }

  private void open(long now) {
    boolean startingUp = isStartingUp();
    boolean due = now - phaseStart >= ROTATION_PAUSE;
    if (requested == 0 && due && cycleAccount >= ALLOWANCE / 2) {
      requested = takeInTurn(jvm.gatesInUse(), ALLOWANCE / 2);
    }
    if (testing && (requested & Gates.PROJECT) != 0) {
      if (testAccount >= ALLOWANCE / 2) { // the rest is reserved for the starts of tests
        renewProjectCredit();
      }
      requested &= ~Gates.PROJECT;
      phaseStart = now;
    }
    if (requested == 0 || (cycleAccount <= 0 && !startingUp)) {
      return;
    }
    long inUse = jvm.gatesInUse();
    long rearmed = takeInTurn(requested & inUse, startingUp ? Long.MAX_VALUE : cycleAccount);
    cycleGates = rearmed | (requested & ~inUse);
    requested &= ~cycleGates;
    compilerTime = jvm.compilerTime();
    jvm.renewCredit(rearmed);
    jvm.setOpen(cycleGates, true);
    rearmings++;
    enter(Phase.OPEN, now);
  }

  /** Returns the next of some gates in rotation, as many as an amount is expected to pay for. */
  private long takeInTurn(long candidates, long amount) {
    long gates = 0;
    for (long cost = 0; gates != candidates && cost < amount; cost += costPerGate) {
      long ahead = Long.rotateRight(candidates & ~gates, nextInRotation);
      int next = (nextInRotation + Long.numberOfTrailingZeros(ahead)) % Long.SIZE;
      gates |= 1L << next;
      nextInRotation = (next + 1) % Long.SIZE;
    }
    return gates;
  }

  private void close(long now) {
    jvm.setOpen(testing ? cycleGates & ~Gates.PROJECT : cycleGates, false);
    cycleCost = now - phaseStart;
    cycleAccount -= cycleCost;
    startUp =
        ((cycleGates | Gates.PROJECT) == ALL_GATES && jvm.hasBusyThreads())
            ? 0
            : startUp - cycleCost;
    periodStart = now;
    enter(Phase.RECOVERING, now);
  }

  private void chargeCompiler(long now) {
    long total = jvm.compilerTime();
    long used = total - compilerTime;
    compilerTime = total;
    cycleCost += used;
    cycleAccount -= used;
    if (used < (now - periodStart) / 5 || now - phaseStart >= MAX_RECOVERY) {
      int gates = Math.max(1, Long.bitCount(cycleGates & jvm.gatesInUse()));
      costPerGate = (costPerGate + cycleCost / gates) / 2;
      enter(Phase.IDLE, now);
    }
    periodStart = now;
  }

  private void enter(Phase next, long now) {
    phase = next;
    phaseStart = now;
  }

  /** Re-arms the project's sites for a test that is about to start. */
  synchronized void testStarted() {
    if (budget == 0) {
      return;
    }
    if (!testing) {
      testing = true;
      jvm.setOpen(Gates.PROJECT, true);
    }
    renewProjectCredit();
  }

  private void renewProjectCredit() {
    long gates = jvm.gatesInUse() & Gates.PROJECT;
    if (gates != 0 && testAccount > 0) {
      testAccount -= jvm.renewCredit(gates) * CHECK;
      rearmings++;
    }
  }

  /** Returns how often sites were re-armed. */
  synchronized long rearmings() {
    return rearmings;
  }
}
