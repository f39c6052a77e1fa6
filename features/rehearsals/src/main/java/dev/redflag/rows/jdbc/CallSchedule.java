package dev.redflag.rows.jdbc;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets one call at a time use the database. The thread of the test decides whose turn it is.
 * Callers have the hooks off, so that taking turns adds no happens-before edge.
 */
final class CallSchedule {
  /*
   * A change of turn never makes an execution impossible, because a call that is outside a
   * statement could also be descheduled there. The limits below only decide what is found.
   */
  private static final int SAMPLE_MILLIS = 10;

  /** A call that waits for so many samples presumably needs a lock that the other one holds. */
  private static final int BLOCKED_SAMPLES = 10;

  private static final int SPINNING_SAMPLES = 500;
  private static final int IDLE_SAMPLES = 1_000;
  private static final int TOTAL_SAMPLES = 6_000;

  static final String TOO_LONG = "a call blocked or ran too long";

  private final Loan loan;
  private final boolean hasTimeLimits;

  // All of these are guarded by this object.
  private @Nullable Caller turn;
  private boolean isInStatement;
  private @Nullable Statement running;
  private int quietSamples;
  private int blockedSamples;
  private int idleSamples;
  private int totalSamples;

  CallSchedule(Loan loan, boolean hasTimeLimits) {
    this.loan = loan;
    this.hasTimeLimits = hasTimeLimits;
  }

  /**
   * Waits until a call may use the database. The call must then {@link #leave}.
   *
   * @param isPossible false while the call would have to wait for the other one's commit
   */
  synchronized void enter(Caller caller, BooleanSupplier isPossible) throws SQLException {
    loan.check();
    while (!caller.equals(turn) || !isPossible.getAsBoolean()) {
      pass(caller);
      try {
        wait(SAMPLE_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw loan.stop("a call was interrupted");
      }
      loan.check();
    }
    isInStatement = true;
  }

  /** Notes the statement to cancel if the time runs out. */
  synchronized void setRunning(Statement statement) {
    running = statement;
  }

  synchronized void leave() {
    isInStatement = false;
    running = null;
    quietSamples = 0;
    blockedSamples = 0;
    idleSamples = 0;
  }

  /** Ends the turn of a call, if it has the turn. */
  synchronized void pass(Caller caller) {
    if (caller.equals(turn)) {
      turn = null;
      notifyAll();
    }
  }

  /**
   * Gives a call the turn, and waits until it has passed it or has ended.
   *
   * @param mayPreempt whether the turn also ends if the call seems to wait for the other one
   * @throws SQLException if the rehearsal was stopped
   */
  synchronized void run(Caller caller, boolean mayPreempt) throws SQLException {
    turn = caller;
    quietSamples = 0;
    blockedSamples = 0;
    notifyAll();
    while (caller.equals(turn) && !caller.hasEnded) {
      try {
        wait(SAMPLE_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw cancel("the test was interrupted");
      }
      boolean waits = caller.thread.getState() != Thread.State.RUNNABLE;
      blockedSamples = waits ? blockedSamples + 1 : blockedSamples;
      idleSamples = (waits || isInStatement) ? idleSamples + 1 : idleSamples;
      quietSamples++;
      totalSamples++;
      if (hasTimeLimits && (idleSamples > IDLE_SAMPLES || totalSamples > TOTAL_SAMPLES)) {
        throw cancel((waits && !isInStatement) ? loan.reasonForWait() : TOO_LONG);
      } else if (mayPreempt
          && !isInStatement
          && (blockedSamples > BLOCKED_SAMPLES || quietSamples > SPINNING_SAMPLES)) {
        turn = null;
      }
    }
  }

  private SQLException cancel(String reason) throws SQLException {
    SQLException stop = loan.stop(reason);
    if (running != null) {
      running.cancel();
    }
    return stop;
  }
}
