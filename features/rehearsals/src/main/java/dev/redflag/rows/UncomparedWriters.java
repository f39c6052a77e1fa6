package dev.redflag.rows;

import dev.redflag.agent.context.EntryMethod;
import dev.redflag.agent.output.RehearsalLog;
import dev.redflag.agent.tests.TestFailures;
import dev.redflag.agent.tests.TestObserver.Turn;
import dev.redflag.analysis.finding.GeneratedNames;
import dev.redflag.analysis.finding.Remark;
import dev.redflag.rows.call.ServiceCall;
import dev.redflag.rows.instrument.ServiceCallWeaver;
import dev.redflag.runtime.work.RunningTests;
import dev.redflag.twins.shared.CodeRoles;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Names the methods of main code that write to a database during a test, each with the reason why
 * it was not compared. The report leaves out those that another rehearsal has compared. Callers
 * have the hooks off. Safe for use by several threads.
 */
final class UncomparedWriters {
  private static final String NOT_OFFERED =
      "it is no handler of Spring MVC or JAX-RS, and no test calls it in the test's own thread";

  /** Occurs in the names of the classes and methods that may commit for a handler. */
  private static final Pattern AROUND_HANDLER = Pattern.compile("(?i)filter|interceptor|listener");

  private final CodeRoles roles;
  private final RehearsalLog log;
  private final TestFailures tests;

  /** By the name in a stack frame, the name of the method in reports. */
  private final Map<String, String> names = new ConcurrentHashMap<>();

  private final Map<String, Remark> reasons = new ConcurrentHashMap<>();

  /** The methods whose reason came from a rehearsal, and so says more than any other. */
  private final Set<String> tried = ConcurrentHashMap.newKeySet();

  private final Set<String> written = ConcurrentHashMap.newKeySet();

  /**
   * A filter or a test may commit a session, and so write what the thread's latest call has
   * changed.
   */
  private final ThreadLocal<String> awaitingCommit = ThreadLocal.withInitial(() -> "");

  UncomparedWriters(CodeRoles roles, RehearsalLog log, TestFailures tests) {
    this.roles = roles;
    this.log = log;
    this.tests = tests;
  }

  /** Notes a call that a test or a request is about to make. */
  void onCall(ServiceCall call) {
    call.frameNames().forEach(frame -> names.put(frame, call.name()));
    awaitingCommit.set(call.isHandler() ? call.name() : "");
  }

  /** Notes why a call is not rehearsed, as a clause, in case it writes. */
  void onDeclined(String method, String reason) {
    if (!tried.contains(method)) {
      reasons.put(method, new Remark(method, reason));
    }
  }

  /** Notes why a rehearsal has not compared a method, as a clause, in case it writes. */
  void onIncomplete(String method, String reason) {
    tried.add(method);
    reasons.put(method, new Remark(method, reason));
  }

  /**
   * Notes that a rehearsed call has thrown, perhaps for want of the transaction that its caller
   * commits.
   */
  void onThrew(String method, String reason) {
    onIncomplete(method, reason);
    awaitingCommit.set(method);
  }

  /** Names a method that was not compared, whether or not the test's own call writes. */
  void name(Remark method) {
    tried.add(method.name());
    reasons.put(method.name(), method);
    log.addNotRehearsed(method);
  }

  /** Notes that the current thread writes to a database. */
  void onWrite() {
    if (!tests.observer().turn().allows(Turn.REHEARSALS)) {
      return;
    }
    String method = RunningTests.isAnyRunning() ? entry() : "";
    if (!method.isEmpty()) {
      written.add(method);
      log.addNotRehearsed(reasons.getOrDefault(method, new Remark(method, NOT_OFFERED)));
    }
  }

  /** Returns true if a real call of a method has written. */
  boolean hasWritten(String method) {
    return written.contains(method);
  }

  /**
   * Returns the method through which a test, a request or a thread has entered main code, if any.
   */
  private String entry() {
    EntryMethod entry = EntryMethod.ofCurrentThread(this::nameOf, this::isCaller);
    String name = entry.name();
    boolean commitsForHandler =
        entry.isInCommit()
            && !names.containsValue(name)
            && (name.isEmpty() || AROUND_HANDLER.matcher(name).find());
    return (commitsForHandler && !awaitingCommit.get().isEmpty()) ? awaitingCommit.get() : name;
  }

  private @Nullable String nameOf(Class<?> declaring, String method) {
    String type = declaring.getName();
    if (!roles.isMain(type) && !type.contains("$$") && !GeneratedNames.isGenerated(type)) {
      return null;
    }
    String name = type + '.' + method;
    boolean isWritten = roles.isWrittenMain(type) && !type.contains("$$");
    String known = names.get(name);
    return (known == null && isWritten) ? name : known;
  }

  private boolean isCaller(StackWalker.StackFrame frame) {
    String type = frame.getClassName();
    return roles.isTest(type) || ServiceCallWeaver.invokesHandlers(type);
  }
}
