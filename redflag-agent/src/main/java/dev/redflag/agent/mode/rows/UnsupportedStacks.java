package dev.redflag.agent.mode.rows;

import dev.redflag.runtime.thread.Prefixes;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Recognizes, from the classes that load, the ways to a database that cannot be rehearsed. */
final class UnsupportedStacks {
  /** Their transactions end in the transaction manager, which would commit a real connection. */
  private static final Prefixes JTA =
      Prefixes.of(
          "com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionImple",
          "com.atomikos.icatch.jta.TransactionImp",
          "bitronix.tm.BitronixTransactionManager",
          "org.apache.geronimo.transaction.manager.TransactionImpl");

  private static final Pattern REACTIVE =
      Pattern.compile(
          "(io\\.r2dbc\\.(?!spi\\.)|io\\.asyncer\\.r2dbc\\.|org\\.mariadb\\.r2dbc\\.|oracle\\.r2dbc\\.).*Statement");

  private volatile @Nullable String obstacle;
  private volatile boolean usesR2dbc;

  void onClassLoad(String className) {
    if (JTA.match(className)) {
      obstacle = "the application uses JTA";
    } else if (className.contains(".r2dbc.") && REACTIVE.matcher(className).matches()) {
      usesR2dbc = true;
    }
  }

  /** Notes a class of a driver or a pool without hooks, through which a call could commit. */
  void onUninstrumented(String className) {
    obstacle = className + " could not be instrumented";
  }

  /** Returns why no call may be rehearsed, as a clause, or null. */
  @Nullable String obstacle() {
    return obstacle;
  }

  /** Returns what keeps some or all of the program's statements from rehearsals, as a clause. */
  @Nullable String gap() {
    return usesR2dbc ? "the application uses R2DBC" : obstacle;
  }
}
