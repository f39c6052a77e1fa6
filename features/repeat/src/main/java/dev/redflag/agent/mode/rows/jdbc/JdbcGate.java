package dev.redflag.agent.mode.rows.jdbc;

import dev.redflag.runtime.thread.Threads;
import java.lang.reflect.Method;
import java.redflag.RowHook;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/**
 * Receives the calls of drivers, pools and their connections. It diverts those of a rehearsed call,
 * and keeps all other threads from committing or changing what that call works on.
 */
public final class JdbcGate {
  /** What the gate needs to know about the threads of rehearsals. */
  public interface Rehearsers {
    /** Returns true if the current thread works for a rehearsed call, which may have ended. */
    boolean includeCurrentThread();

    /** Runs work so that the threads and tasks that it starts do not count as a rehearsal's. */
    <T> T outside(Callable<T> work) throws Exception;
  }

  /**
   * Code that runs once, and whose results the program keeps in memory: a class initializer, the
   * creation of a bean, or the reservation of a range of keys. It uses real connections.
   */
  private static final Pattern ONE_TIME_CODE =
      Pattern.compile(
          ".*(\\.<clinit>|\\.JdbcIsolationDelegate\\.\\w+|\\.DefaultSingletonBeanRegistry\\.getSingleton)");

  private static final Pattern SCHEMA_GENERATOR =
      Pattern.compile(
          "org\\.(hibernate\\.tool|eclipse\\.persistence\\.tools\\.schemaframework)\\..*");

  private final DatabaseHosts hosts;
  private final Rehearsers rehearsers;
  private final OpenTransactions transactions = new OpenTransactions();
  private final Map<String, Optional<Method>> methods = new ConcurrentHashMap<>();

  /** The threads that use real connections on behalf of a rehearsal. */
  private final Set<Thread> direct = ConcurrentHashMap.newKeySet();

  private volatile @Nullable Loan current;
  private volatile boolean hasSeenConnection;
  private volatile boolean hasGeneratedSchema;

  public JdbcGate(DatabaseHosts hosts, Rehearsers rehearsers) {
    this.hosts = hosts;
    this.rehearsers = rehearsers;
  }

  /** Returns true if the program has used a database. */
  public boolean hasSeenConnection() {
    return hasSeenConnection;
  }

  /** Returns true if a persistence framework has created tables from the program's classes. */
  public boolean hasGeneratedSchema() {
    return hasGeneratedSchema;
  }

  /**
   * Starts a rehearsal in the current thread, which must {@link #end} it. There is one at a time.
   */
  public Loan begin() {
    direct.add(Thread.currentThread());
    Loan loan =
        new Loan(
            hosts,
            transactions.ofCurrentThread().stream().filter(JdbcGate::isInTransaction).toList());
    current = loan;
    return loan;
  }

  /** Rolls a rehearsal back, and lets the other threads go on. */
  public void end(Loan loan) {
    try {
      loan.end();
    } finally {
      direct.remove(Thread.currentThread());
      synchronized (this) {
        current = null;
        notifyAll();
      }
    }
  }

  private static boolean isInTransaction(Connection connection) {
    try {
      return !connection.isClosed() && !connection.getAutoCommit();
    } catch (SQLException | RuntimeException e) {
      return false;
    }
  }

  /**
   * Returns the result of a call, or {@link RowHook#PROCEED} if the real method is to run.
   *
   * @param signature the name and the descriptor of the method
   */
  public @Nullable Object intercept(Object receiver, String signature, @Nullable Object[] arguments)
      throws SQLException {
    if (Threads.current().inRuntime) {
      return RowHook.PROCEED;
    }
    return HookSwitch.withoutHooks(
        () -> {
          Caller caller = Caller.current();
          if (direct.contains(Thread.currentThread())) {
            return RowHook.PROCEED;
          } else if (caller == null) {
            observe(receiver, signature.substring(0, signature.indexOf('(')), arguments);
            return RowHook.PROCEED;
          }
          return divert(caller.execution.loan, receiver, signature, arguments);
        });
  }

  private @Nullable Object divert(
      Loan loan, Object receiver, String signature, @Nullable Object[] arguments)
      throws SQLException {
    if (isOnStack(ONE_TIME_CODE) && !isLent(loan, receiver)) {
      return RowHook.PROCEED;
    } else if (receiver instanceof Statement) {
      throw loan.stop("it uses a statement that was created before the call");
    }
    Method method = methods.computeIfAbsent(signature, JdbcGate::find).orElse(null);
    if (method == null || !method.getDeclaringClass().isInstance(receiver)) {
      return RowHook.PROCEED; // The driver's own variant. Its statements are refused above.
    } else if (receiver instanceof Connection kept) {
      return new VirtualConnection(loan, kept).invoke(kept, method, arguments);
    } else if (receiver instanceof Driver driver && !driver.acceptsURL((String) arguments[0])) {
      return null;
    }
    SqlSupplier<Connection> opener = () -> open(receiver, method, arguments);
    Loan.Source source = loan.open(List.of(receiver, Arrays.asList(arguments)), opener);
    hasSeenConnection = true;
    return new VirtualConnection(loan, source, opener).visible;
  }

  private static Optional<Method> find(String signature) {
    return Stream.of(Connection.class, DataSource.class, Driver.class)
        .flatMap(type -> Stream.of(type.getMethods()))
        .filter(method -> signature.equals(method.getName() + Type.getMethodDescriptor(method)))
        .findFirst();
  }

  /** A pool shares its connections with threads of its own, so the detector must see its locks. */
  private Connection open(Object source, Method method, @Nullable Object[] arguments)
      throws SQLException {
    boolean isOutermost = direct.add(Thread.currentThread());
    try {
      return (Connection)
          rehearsers.outside(
              () ->
                  Objects.requireNonNull(
                      HookSwitch.withHooks(() -> DriverCall.invoke(source, method, arguments))));
    } catch (SQLException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new SQLException(e);
    } finally {
      if (isOutermost) {
        direct.remove(Thread.currentThread());
      }
    }
  }

  /** Handles a call by a thread that makes no rehearsed call. */
  private void observe(Object receiver, String method, @Nullable Object[] arguments)
      throws SQLException {
    if (!(receiver instanceof Connection) && !(receiver instanceof Statement)) {
      return;
    }
    hasSeenConnection = true;
    String text = (arguments.length > 0 && arguments[0] instanceof String sql) ? sql : null;
    Loan loan = current;
    if (rehearsers.includeCurrentThread() && mayWrite(text)) {
      throw new SQLException("Redflag has refused a write by a task that a rehearsed call started");
    } else if (loan != null
        && (method.equals("commit") || mayWrite(text) || isLent(loan, receiver))) {
      awaitEnd(loan);
    }
    if (receiver instanceof Connection connection) {
      follow(connection, method, arguments);
    } else if (text != null && text.stripLeading().regionMatches(true, 0, "create table", 0, 12)) {
      hasGeneratedSchema = hasGeneratedSchema || isOnStack(SCHEMA_GENERATOR);
    }
  }

  private void follow(Connection connection, String method, @Nullable Object[] arguments)
      throws SQLException {
    boolean ends =
        switch (method) {
          case "commit", "close", "abort" -> true;
          case "rollback" -> arguments.length == 0;
          case "setAutoCommit" -> Boolean.TRUE.equals(arguments[0]);
          default -> false;
        };
    if (ends) {
      transactions.remove(connection);
    } else if ((method.startsWith("prepare") || method.equals("createStatement"))
        && Boolean.TRUE.equals(HookSwitch.withHooks(() -> isInTransaction(connection)))) {
      transactions.add(connection);
    }
  }

  private static boolean mayWrite(@Nullable String text) {
    Sql sql = text == null ? null : Sql.of(text);
    return sql != null && (sql.writes() || sql.kind() == Sql.Kind.OTHER);
  }

  private static boolean isLent(Loan loan, Object receiver) {
    try {
      Object connection =
          receiver instanceof Statement statement ? statement.getConnection() : receiver;
      return connection instanceof Connection real && loan.uses(real);
    } catch (SQLException e) {
      return false; // The statement is closed.
    }
  }

  private synchronized void awaitEnd(Loan loan) {
    boolean wasInterrupted = false;
    while (loan.equals(current)) {
      try {
        wait();
      } catch (InterruptedException e) {
        wasInterrupted = true;
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean isOnStack(Pattern method) {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames.anyMatch(
                    frame ->
                        method
                            .matcher(frame.getClassName() + '.' + frame.getMethodName())
                            .matches()));
  }
}
