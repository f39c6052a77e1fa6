package dev.redflag.agent.mode.rows;

import dev.redflag.agent.mode.rows.call.DatabaseReach;
import dev.redflag.agent.mode.rows.call.ServiceCall;
import dev.redflag.agent.mode.rows.jdbc.Rehearsal;
import dev.redflag.agent.mode.twins.roots.CodeRoles;
import dev.redflag.agent.mode.twins.round.Hidden;
import dev.redflag.agent.mode.twins.round.Rehearsing;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.RehearsalLog;
import dev.redflag.agent.output.StandardError;
import dev.redflag.agent.tests.TestFailures;
import dev.redflag.analysis.rows.RowRace;
import dev.redflag.instrument.mode.rows.CallWeaver;
import dev.redflag.runtime.mode.rows.RowEvents;
import dev.redflag.runtime.mode.twins.TwinSites;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import dev.redflag.runtime.work.RunningTests;
import java.lang.annotation.Annotation;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Chooses the calls to rehearse, and records the results. Safe for use by several threads. */
final class Rehearser implements RowEvents, Rehearsing {
  private record Chosen(ServiceCall call, TestCase test, String site) {}

  private final Options options;
  private final RehearsedCall.Setting setting;
  private final CodeRoles roles;
  private final UnsupportedStacks stacks;
  private final RehearsalLog log;
  private final TestFailures tests;
  private final Attempts attempts = new Attempts();
  private final Set<String> excluded = ConcurrentHashMap.newKeySet();

  /** Held during a rehearsal. Callers have the hooks off, so that it orders no threads. */
  private final ReentrantLock turn = new ReentrantLock();

  private volatile boolean hasRehearsed;

  Rehearser(
      Options options,
      RehearsedCall.Setting setting,
      UnsupportedStacks stacks,
      RehearsalLog log,
      TestFailures tests) {
    this.options = options;
    this.setting = setting;
    this.roles = setting.rounds().roles();
    this.stacks = stacks;
    this.log = log;
    this.tests = tests;
  }

  @Override
  public void beforeCall(
      @Nullable Object receiver,
      Class<?> owner,
      String signature,
      @Nullable Object[] arguments,
      int site) {
    Work work = Threads.current().history.work;
    TwinSites.close(site);
    // A thread that the test starts may call the service beside others, which would disturb both.
    if (work != null && work.source() == Work.Source.TEST) {
      offer(
          work.test(),
          "@" + site,
          () -> ServiceCall.ofTest(roles, receiver, owner, signature, arguments));
    }
  }

  @Override
  public void beforeHandler(Object handlerMethod, @Nullable Object[] arguments) {
    Work work = Threads.current().history.work;
    TestCase test =
        (work != null && work.isCertain() && work.test().isRunningTest())
            ? work.test()
            : RunningTests.sole();
    if (test != null) {
      offer(test, '@' + test.name(), () -> ServiceCall.ofHandler(roles, handlerMethod, arguments));
    }
  }

  @Override
  public @Nullable Object intercept(Object receiver, String signature, @Nullable Object[] arguments)
      throws SQLException {
    return setting.gate().intercept(receiver, signature, arguments);
  }

  private void offer(TestCase test, String site, Supplier<@Nullable ServiceCall> call) {
    if (Threads.current().inRuntime
        || !test.isRunningTest()
        || test.isTwin()
        || setting.rounds().isRunning()) {
      return;
    }
    Hidden.get(() -> Optional.ofNullable(choose(test, site, call.get())), Optional.<Chosen>empty())
        .ifPresent(this::rehearse);
  }

  /** Takes the turn if it returns a call. */
  private @Nullable Chosen choose(TestCase test, String site, @Nullable ServiceCall call) {
    if (call == null
        || !attempts.allows(call.name(), site)
        || excluded.contains(methodOf(test.name()))
        || options.twins().excludes(test.name())
        || !call.mayWriteConcurrently()
        || isInsideMainCode()) {
      return null;
    }
    String obstacle = stacks.obstacle();
    obstacle = obstacle == null ? call.obstacle(setting.threadLocalOwners()) : obstacle;
    if (obstacle != null) {
      log.addNotRehearsed(call.name(), obstacle);
      return null;
    }
    // The thread of a request never waits, because the rehearsed call may have sent that request.
    Work work = Threads.current().history.work;
    if (work != null && work.source() == Work.Source.TEST) {
      turn.lock();
    } else if (!turn.tryLock()) {
      return null;
    }
    return new Chosen(call, test, site);
  }

  /** Returns true if main code has called the test back. A request passes filters of main code. */
  private boolean isInsideMainCode() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .map(StackWalker.StackFrame::getClassName)
                    .takeWhile(name -> !name.equals(CallWeaver.HANDLER_METHOD))
                    .anyMatch(roles::isMain));
  }

  private void rehearse(Chosen chosen) {
    try {
      hasRehearsed = true;
      RehearsedCall.Result result = new RehearsedCall(setting, chosen.call, chosen.test).run();
      Hidden.run(() -> record(chosen, result));
    } catch (RuntimeException | Error e) {
      Faults.caught("the rehearsal of ", chosen.call.name(), e);
    } finally {
      Hidden.run(turn::unlock);
    }
  }

  private void record(Chosen chosen, RehearsedCall.Result result) {
    String method = chosen.call.name();
    attempts.add(method, chosen.site, result.extent());
    if (result.stopReason() != null) {
      log.addNotRehearsed(method, result.stopReason());
    } else if (result.extent() == Rehearsal.Extent.COMPLETE) {
      log.addRehearsed(method);
    }
    for (RowRace found : result.races()) {
      RowRace race = log.add(found);
      if (race.isProved()) {
        attempts.close(method);
      }
      if (options.reporting().policy().fails(race)) {
        tests.add(chosen.test, race);
      }
    }
    if (options.verbose()) {
      StandardError.say(
          "the rehearsal of "
              + method
              + " in "
              + chosen.test.name()
              + " has ended: "
              + describe(result.extent())
              + ".");
    }
  }

  private static String describe(Rehearsal.Extent extent) {
    return switch (extent) {
      case THREW -> "the call threw before it committed a write";
      case READ_ONLY -> "the call committed no write";
      case STOPPED -> "it could not go on";
      case COMPLETE -> "it is complete";
    };
  }

  /** Returns the name of a test without the parameters of its invocation. */
  private static String methodOf(String test) {
    return test.replaceFirst("(?s)[\\[(].*", "");
  }

  @Override
  public void exclude(String test) {
    excluded.add(methodOf(test));
  }

  @Override
  public boolean usesDatabase(Class<?> test) {
    return (setting.gate().hasSeenConnection() && hasSpringContext(test))
        || DatabaseReach.isInCodeOf(roles, test);
  }

  /** Returns true if Spring starts a context for a test, other than that of the web layer alone. */
  private static boolean hasSpringContext(Class<?> test) {
    Set<Class<?>> marks = new HashSet<>();
    for (Class<?> type = test; type != null; type = type.getEnclosingClass()) {
      addAnnotations(type, marks);
    }
    List<String> names = marks.stream().map(Class::getSimpleName).toList();
    return (names.contains("BootstrapWith") || names.contains("ContextConfiguration"))
        && !names.contains("WebMvcTest");
  }

  private static void addAnnotations(Class<?> type, Set<Class<?>> marks) {
    for (Annotation annotation : type.getAnnotations()) {
      if (marks.add(annotation.annotationType())) {
        addAnnotations(annotation.annotationType(), marks);
      }
    }
  }

  @Override
  public Object handlerOf(Object handler, Object settings, @Nullable Object invocation) {
    return hasRehearsed ? setting.threads().handlerOf(handler, settings, invocation) : handler;
  }

  @Override
  public boolean hasRehearsed() {
    return hasRehearsed;
  }

  @Override
  public String excuse(String test, Throwable failure) {
    return log.addUnfinished(test, failure);
  }
}
