package dev.redflag.rows.jdbc;

import dev.redflag.agent.context.CallStack;
import dev.redflag.agent.lifecycle.Debugger;
import dev.redflag.runtime.thread.Prefixes;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.twins.shared.Hidden;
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
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.CommonDataSource;
import javax.sql.DataSource;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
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
          ".*(\\.<clinit>|\\.J(dbc|ta)IsolationDelegate\\.\\w+|\\.DefaultSingletonBeanRegistry\\.getSingleton"
              + "|\\.arc\\.impl\\.AbstractSharedContext\\.createInstanceHandle)");

  /** How a pool prepares or checks a connection. It reads no table, and calls no function. */
  private static final Pattern CONNECTION_CHECK =
      Sql.keywords(
          "\\s*(/\\* ping \\*/\\s*)?((select|values)\\s+1(\\s+from\\s+dual)?|(set|show)\\s[^;(]*)?[\\s;]*");

  /**
   * The threads of database servers. They execute through JDBC what has passed the gate as a
   * client's call.
   */
  private static final Prefixes SERVER_THREADS =
      Prefixes.of("DRDAConnThread", "H2 TCP Server", "H2 PG Server", "HSQLDB Connection");

  /**
   * How long a thread is held back before the rehearsal is stopped, and then until it is let go.
   */
  private static final long MAX_HOLD_NANOS = TimeUnit.SECONDS.toNanos(20);

  private final DatabaseHosts hosts;
  private final Rehearsers rehearsers;
  private final ProgramStatements program;
  private final JtaGate jta = new JtaGate();
  private final RunningWrites runningWrites = new RunningWrites();
  private final Map<String, Optional<Method>> methods = new ConcurrentHashMap<>();

  /** The threads that use real connections on behalf of a rehearsal. */
  private final Set<Thread> direct = ConcurrentHashMap.newKeySet();

  private volatile @Nullable Loan current;
  private volatile boolean hasSeenConnection;

  /**
   * Creates the gate.
   *
   * @param onWrite is called by each thread that writes outside a rehearsal, with the name of the
   *     table for an insert, and else with an empty text
   */
  public JdbcGate(DatabaseHosts hosts, Rehearsers rehearsers, Consumer<String> onWrite) {
    this.program = new ProgramStatements(onWrite);
    this.hosts = hosts;
    this.rehearsers = rehearsers;
  }

  /** Returns true if the program has used a database. */
  public boolean hasSeenConnection() {
    return hasSeenConnection;
  }

  /** Returns true if a persistence framework has created tables from the program's classes. */
  public boolean hasGeneratedSchema() {
    return program.hasGeneratedSchema;
  }

  /** Returns true if the program has taken a value from a sequence. */
  public boolean hasUsedSequence() {
    return program.hasUsedSequence;
  }

  /** Returns why the current thread's transaction allows no rehearsal, as a clause, or null. */
  public @Nullable String obstacle() {
    return jta.obstacle(!connectionsOfTest().isEmpty());
  }

  private List<Connection> connectionsOfTest() {
    return program.transactions.ofCurrentThread().stream()
        .filter(ProgramStatements::isInTransaction)
        .filter(
            connection ->
                !Boolean.TRUE.equals(Hidden.call(() -> ProgramStatements.isIdle(connection))))
        .toList();
  }

  /**
   * Starts a rehearsal in the current thread, which must {@link #end} it. There is one at a time.
   */
  public Loan begin(TestTransaction relation) {
    direct.add(Thread.currentThread());
    Loan loan = new Loan(hosts, connectionsOfTest(), relation, program.transactions::isEmpty);
    current = loan;
    Hidden.run(runningWrites::awaitOthers);
    return loan;
  }

  /** Rolls a rehearsal back, and lets the other threads go on. */
  public void end(Loan loan) {
    try {
      loan.end();
    } finally {
      program.hasUsedSequence = program.hasUsedSequence || loan.hasUsedSequence;
      direct.remove(Thread.currentThread());
      synchronized (this) {
        current = null;
        notifyAll();
      }
    }
  }

  /**
   * Returns the result of a call, or {@link RowHook#PROCEED} if the real method is to run.
   *
   * @param signature the name and the descriptor of the method
   */
  public @Nullable Object intercept(Object receiver, String signature, @Nullable Object[] arguments)
      throws SQLException {
    if (JtaGate.isOfJta(signature)) {
      // This applies with the hooks off too, because a pool may enlist the lent connection late.
      return Hidden.call(
          () -> {
            jta.check(receiver, arguments);
            return RowHook.PROCEED;
          });
    } else if (Threads.current().inRuntime) {
      return RowHook.PROCEED;
    }
    return Hidden.call(
        () -> {
          Caller caller = Caller.current();
          if (direct.contains(Thread.currentThread())
              || SERVER_THREADS.match(Thread.currentThread().getName())) {
            return RowHook.PROCEED;
          } else if (caller == null) {
            observe(receiver, nameOf(signature), arguments);
            return RowHook.PROCEED;
          }
          return divert(caller, receiver, signature, arguments);
        });
  }

  private @Nullable Object divert(
      Caller caller, Object receiver, String signature, @Nullable Object[] arguments)
      throws SQLException {
    Loan loan = caller.execution.loan;
    if (isInOneTimeCode() && !isLent(loan, receiver)) {
      if (receiver instanceof Connection real) {
        program.onConnectionCall(real, nameOf(signature), arguments);
      }
      return RowHook.PROCEED;
    }
    if (receiver instanceof Statement) {
      throw loan.stop("it uses a statement that was created before the call");
    } else if (isOwnInterface(receiver)) {
      throw loan.stop(DriverObject.OWN_INTERFACE);
    }
    Method method = methods.computeIfAbsent(signature, JdbcGate::find).orElse(null);
    if (method == null || !method.getDeclaringClass().isInstance(receiver)) {
      return RowHook.PROCEED; // The driver's own variant. Its statements are refused above.
    } else if (receiver instanceof Connection kept) {
      return new VirtualConnection(loan, kept).invoke(kept, method, arguments);
    } else if (receiver instanceof Driver driver && !driver.acceptsURL((String) arguments[0])) {
      return null;
    }
    hasSeenConnection = true;
    List<Object> key = List.of(receiver, method, Arrays.asList(arguments));
    if (method.getReturnType() == XAConnection.class) {
      return VirtualXaConnection.open(
          loan, key, () -> (XAConnection) open(receiver, method, arguments));
    }
    SqlSupplier<Connection> opener = () -> (Connection) open(receiver, method, arguments);
    if (JtaGate.enlists(receiver)) {
      return JtaGate.open(caller, key, opener);
    }
    // Another pool shows whether it enlists only if it is asked inside a transaction.
    Loan.Source source = loan.open(List.of(key, Narayana.isActive()), opener);
    return new VirtualConnection(loan, source, opener).visible;
  }

  private static String nameOf(String signature) {
    return signature.substring(0, signature.indexOf('('));
  }

  private static Optional<Method> find(String signature) {
    return Stream.of(Connection.class, DataSource.class, XADataSource.class, Driver.class)
        .flatMap(type -> Stream.of(type.getMethods()))
        .filter(method -> signature.equals(method.getName() + Type.getMethodDescriptor(method)))
        .findFirst();
  }

  /** A pool shares its connections with threads of its own, so the detector must see its locks. */
  private Object open(Object source, Method method, @Nullable Object[] arguments)
      throws SQLException {
    boolean isOutermost = direct.add(Thread.currentThread());
    try {
      return rehearsers.outside(
          () ->
              Objects.requireNonNull(
                  Hidden.reveal(() -> DriverCall.invoke(source, method, arguments))));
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

  private static boolean isOwnInterface(Object receiver) {
    return !(receiver instanceof Connection
        || receiver instanceof Statement
        || receiver instanceof CommonDataSource
        || receiver instanceof Driver);
  }

  /** Handles a call by a thread that makes no rehearsed call. */
  private void observe(Object receiver, String method, @Nullable Object[] arguments)
      throws SQLException {
    if (receiver instanceof CommonDataSource || receiver instanceof Driver) {
      return;
    }
    hasSeenConnection = true;
    String text = (arguments.length > 0 && arguments[0] instanceof String sql) ? sql : null;
    if (rehearsers.includeCurrentThread()
        && !(receiver instanceof Connection)
        && !isAllowedInTask(text)) {
      throw refuseTask(current);
    }
    boolean mayChange =
        isOwnInterface(receiver)
            || program.mayCommit(receiver, method)
            || program.mayChange(method, text);
    if (mayChange) {
      runningWrites.add(method); // A rehearsal that starts now sees this, or is seen below.
    }
    for (Loan loan = current;
        loan != null && ((mayChange && !loan.isStuck) || isLent(loan, receiver));
        loan = current) {
      runningWrites.remove();
      if (rehearsers.includeCurrentThread() && method.matches("prepare.*|createStatement")) {
        throw refuseTask(loan); // It could not execute the statement, and its call may wait for it.
      }
      loan.hasHeldThread = true;
      awaitEnd(loan);
      runningWrites.add(method);
    }

    if (receiver instanceof Connection connection) {
      program.onConnectionCall(connection, method, arguments);
    } else if (receiver instanceof Statement statement) {
      program.onExecution(statement, method, text);
    } else {
      program.onOwnInterface(receiver);
    }
  }

  /** Even a query may write, so a task may only open and check connections, as a pool does. */
  private static boolean isAllowedInTask(@Nullable String text) {
    return (text != null && CONNECTION_CHECK.matcher(text).matches()) || isInsideDriver();
  }

  private static SQLException refuseTask(@Nullable Loan loan) {
    if (loan != null) {
      loan.hasRefusedTask = true;
    }
    return new SQLException(
        "Redflag has refused a statement of a task that a rehearsed call started");
  }

  private static boolean isInsideDriver() {
    return CallStack.contains(
        frame ->
            Driver.class.isAssignableFrom(frame.getDeclaringClass())
                || (Connection.class.isAssignableFrom(frame.getDeclaringClass())
                    && frame.getMethodName().matches("<init>|isValid")));
  }

  private static boolean isLent(Loan loan, Object receiver) {
    Object connection =
        receiver instanceof Statement statement
            ? ProgramStatements.connectionOf(statement)
            : receiver;
    return connection instanceof Connection real && loan.uses(real);
  }

  /**
   * Waits for the end of a rehearsal, which may in turn wait for this thread if it serves a
   * database. So a long wait stops the rehearsal, and a second one marks it as stuck.
   */
  private synchronized void awaitEnd(Loan loan) {
    boolean isAgain = loan.stopReason() != null;
    boolean wasInterrupted = false;
    long deadline = System.nanoTime() + MAX_HOLD_NANOS;
    for (long left = MAX_HOLD_NANOS;
        loan.equals(current) && left > 0;
        left = deadline - System.nanoTime()) {
      try {
        TimeUnit.NANOSECONDS.timedWait(this, left);
      } catch (InterruptedException e) {
        wasInterrupted = true;
      }
    }
    if (loan.equals(current) && !Debugger.isPresent()) {
      loan.isStuck = loan.isStuck || isAgain;
      loan.stop("another thread's use of the database was held back too long");
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns true if the current thread runs code whose results the program keeps for good. */
  public static boolean isInOneTimeCode() {
    return isOnStack(ONE_TIME_CODE);
  }

  static boolean isOnStack(Pattern method) {
    return CallStack.contains(
        frame -> method.matcher(frame.getClassName() + '.' + frame.getMethodName()).matches());
  }
}
