package dev.redflag.rows;

import dev.redflag.agent.context.CallStack;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.RehearsalLog;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.output.StandardError;
import dev.redflag.agent.tests.TestFailures;
import dev.redflag.agent.tests.TestObserver.Outcome;
import dev.redflag.agent.tests.TestObserver.Turn;
import dev.redflag.analysis.finding.Remark;
import dev.redflag.analysis.finding.RowRace;
import dev.redflag.analysis.run.Notice;
import dev.redflag.repeat.guard.Guard;
import dev.redflag.repeat.guard.GuardModule;
import dev.redflag.rows.call.ServiceCall;
import dev.redflag.rows.instrument.ServiceCallWeaver;
import dev.redflag.rows.jdbc.Rehearsal;
import dev.redflag.runtime.mode.rows.RowEvents;
import dev.redflag.runtime.mode.twins.TwinSites;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import dev.redflag.runtime.work.RunningTests;
import dev.redflag.text.TestNames;
import dev.redflag.twins.round.Rehearsing;
import dev.redflag.twins.shared.CodeRoles;
import dev.redflag.twins.shared.Hidden;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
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
  private final UncomparedWriters writers;
  private final Aftereffects aftereffects;
  private final TestFailures tests;
  final Attempts attempts = new Attempts();
  private final Set<String> excluded = ConcurrentHashMap.newKeySet();

  /** Held during a rehearsal. Callers have the hooks off, so that it orders no threads. */
  private final ReentrantLock turn = new ReentrantLock();

  private volatile boolean hasRehearsed;
  private volatile boolean hasDoneDamage;

  Rehearser(
      Options options,
      RehearsedCall.Setting setting,
      UnsupportedStacks stacks,
      RehearsalLog log,
      UncomparedWriters writers,
      Aftereffects aftereffects,
      TestFailures tests) {
    this.options = options;
    this.setting = setting;
    this.roles = setting.rounds().roles();
    this.stacks = stacks;
    this.log = log;
    this.writers = writers;
    this.aftereffects = aftereffects;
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
          call -> placeInTest(call, site),
          () -> ServiceCall.ofTest(roles, receiver, owner, signature, arguments));
    }
  }

  /**
   * Returns what stands for a call's data: its site, and for a helper that many tests share also
   * the line of the test. One test may call such a helper on several lines, so its site stays open
   * while its method needs rehearsals.
   */
  private String placeInTest(ServiceCall call, int site) {
    List<StackWalker.StackFrame> callers =
        attempts.allowsAny(call.name(), call.variant())
            ? CallStack.walk(
                frames -> frames.filter(each -> roles.isTest(each.getClassName())).toList())
            : List.of();
    if (callers.size() < 2) {
      return "@" + site;
    }
    if (attempts.includes(call.name(), Rehearsal.Extent.COMPLETE)) {
      TwinSites.open(site);
    }
    return "@" + site + '@' + callers.get(callers.size() - 1);
  }

  @Override
  public void beforeHandler(Object handlerMethod, @Nullable Object[] arguments) {
    offerOfRequest(() -> ServiceCall.ofHandler(roles, handlerMethod, arguments));
  }

  @Override
  public void beforeResource(
      Method method, @Nullable Object resource, @Nullable Object[] arguments) {
    offerOfRequest(() -> ServiceCall.ofResource(roles, method, resource, arguments));
  }

  private void offerOfRequest(Supplier<@Nullable ServiceCall> call) {
    Work work = Threads.current().history.work;
    TestCase test =
        (work != null && work.isCertain() && work.test().isRunningTest())
            ? work.test()
            : RunningTests.sole();
    if (test != null) {
      offer(test, any -> '@' + test.name(), call);
    }
  }

  @Override
  public @Nullable Object intercept(Object receiver, String signature, @Nullable Object[] arguments)
      throws SQLException {
    return setting.gate().intercept(receiver, signature, arguments);
  }

  @Override
  public @Nullable Object beforeUse(@Nullable Object target, String method, @Nullable Object user) {
    return hasRehearsed ? setting.threads().beforeUse(target, method, user) : target;
  }

  @Override
  public void beforeStore(Object holder, String field) {
    if (hasRehearsed) {
      setting.threads().beforeStore(holder, field);
    }
  }

  @Override
  public void beforeCaching(Object cache, Object key) {
    if (hasRehearsed) {
      setting.threads().beforeCaching(cache, key);
    }
  }

  private void offer(
      TestCase test, Function<ServiceCall, String> site, Supplier<@Nullable ServiceCall> call) {
    if (Threads.current().inRuntime
        || !test.isRunningTest()
        || test.isTwin()
        || setting.rounds().isRunning()
        || !tests.observer().turn().allows(Turn.REHEARSALS)) {
      return;
    }
    Hidden.get(() -> Optional.ofNullable(choose(test, site, call.get())), Optional.<Chosen>empty())
        .ifPresent(this::rehearse);
  }

  /** Takes the turn if it returns a call. */
  private @Nullable Chosen choose(
      TestCase test, Function<ServiceCall, String> place, @Nullable ServiceCall call) {
    if (call == null) {
      return null;
    }
    writers.onCall(call);
    aftereffects.onCall(test, call);
    String site = place.apply(call);
    if (!attempts.allows(call.name(), site, call.variant())) {
      return null;
    }
    String declined = whyDeclined(test, call);
    if (declined != null) {
      writers.onDeclined(call.name(), declined);
      return null;
    }

    String obstacle = stacks.obstacle();
    obstacle = obstacle == null ? setting.gate().obstacle() : obstacle;
    obstacle = obstacle == null ? call.obstacle(setting.threadLocalOwners()) : obstacle;
    if (obstacle != null) {
      writers.name(new Remark(call.name(), obstacle));
      return null;
    }
    // The thread of a request never waits, because the rehearsed call may have sent that request.
    Work work = Threads.current().history.work;
    if (work != null && work.source() == Work.Source.TEST) {
      turn.lock();
    } else if (!turn.tryLock()) {
      writers.onDeclined(call.name(), "its request arrived during another rehearsal");
      return null;
    }
    return new Chosen(call, test, site);
  }

  private @Nullable String whyDeclined(TestCase test, ServiceCall call) {
    if (hasDoneDamage) {
      return "an earlier rehearsal could not be undone";
    } else if (excluded.contains(TestNames.methodOf(test.name()))
        || options.twins().excludes(test.name())) {
      return "its tests are excluded";
    }
    boolean hasWritten = writers.hasWritten(call.name());
    // One rehearsal, which then makes only one call, shows whether the declaration is true.
    if (!hasWritten && call.isDeclaredReadOnly() && attempts.hasOnlyRead(call.name())) {
      return "its transaction is declared read-only";
    }
    String reason = call.whyNoCandidate(hasWritten);
    return (reason == null && isInsideMainCode())
        ? "main code is already running when the test calls it"
        : reason;
  }

  /** Returns true if main code has called the test back. A request passes filters of main code. */
  private boolean isInsideMainCode() {
    return CallStack.walk(
        frames ->
            frames
                .map(StackWalker.StackFrame::getClassName)
                .takeWhile(name -> !ServiceCallWeaver.invokesHandlers(name))
                .anyMatch(roles::isMain));
  }

  private void rehearse(Chosen chosen) {
    try {
      if (!hasDoneDamage) { // The test may have waited for the turn of such a rehearsal.
        hasRehearsed = true;
        Guard guard = GuardModule.guard();
        int refusals = guard == null ? 0 : Hidden.get(guard::countRefusals, 0);
        RehearsedCall.Result result = new RehearsedCall(setting, chosen.call, chosen.test).run();
        Hidden.run(
            () ->
                record(chosen, result.after(guard == null ? null : guard.refusalAfter(refusals))));
      }
    } catch (RuntimeException | Error e) {
      Faults.caught(chosen.call.name(), e);
    } finally {
      Hidden.run(turn::unlock);
    }
  }

  private void record(Chosen chosen, RehearsedCall.Result result) {
    String method = chosen.call.name();

    attempts.add(method, chosen.site, chosen.call.variant(), result.extent());
    aftereffects.add(chosen.test, method, result.changedHolders(), result.usedKeys());
    switch (result.extent()) {
      case COMPLETE -> log.addRehearsed(method);
      case STOPPED, PARTIAL -> writers.name(new Remark(method, result.reason()));
      case WITHOUT_CHECK -> {
        if (!attempts.includes(method, Rehearsal.Extent.PARTIAL)) { // That reason matters more.
          writers.name(new Remark(method, result.reason(), Remark.Cause.NO_OVERLAP));
        }
      }
      case THREW -> writers.onThrew(method, result.reason());
      case READ_ONLY -> writers.onIncomplete(method, result.reason());
    }
    if (result.dependsOnCache()) {
      RunNotices.add(
          Notice.Kind.WARNING,
          ("%s keeps rows in a cache that Redflag does not know. The own call of %s may start from a rehearsed value,"
                  + " and commit it. If that matters, exclude the test with not-repeated.")
              .formatted(method, chosen.test.name()));
    }
    if (result.hasStaleCache()) {
      RunNotices.add(
          Notice.Kind.WARNING,
          ("a cache has refused to evict what the rehearsal of %s put into it. The program may commit those values later."
                  + " If that matters, exclude %s with not-repeated.")
              .formatted(method, chosen.test.name()));
    }
    if (result.damage() != null) {
      hasDoneDamage = true;
      RunNotices.add(
          Notice.Kind.INCOMPLETE,
          ("the rehearsal of %s may have changed the database, because %s. Redflag has stopped all rehearsals."
                  + " Check the data. Unless another process has changed it at the same time, exclude %s with not-twinned.")
              .formatted(method, result.damage(), chosen.test.name()));
    }

    for (RowRace found : result.races()) {
      RowRace race = log.add(found);
      if (race.isProved() && !race.cause().isUnread()) {
        attempts.close(method);
      }
    }
    if (options.verbose()) {
      StandardError.say(
          "the rehearsal of "
              + method
              + " in "
              + chosen.test.name()
              + " has ended: "
              + (result.reason().isEmpty() ? "it is complete" : result.reason())
              + ".");
    }
  }

  @Override
  public void exclude(String test) {
    excluded.add(TestNames.methodOf(test));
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
  public boolean explainsFailure() {
    Work work = Threads.current().history.work;
    return hasRehearsed
        && (work == null
            || Hidden.get(
                () ->
                    aftereffects.isRehearsed(work.test())
                        || aftereffects.earlierCauseOf(work.test()) != null,
                false));
  }

  @Override
  public String excuse(String test, Throwable failure) {
    Work work = Threads.current().history.work;
    String message = log.addUnfinished(test, failure);
    Hidden.run(
        () -> {
          tests.observer().onException(test, failure);
          tests
              .observer()
              .onOutcome(test, Outcome.FAILED_AFTER_REHEARSAL, Remark.reasonOf(failure));
          String cause =
              (work == null || aftereffects.isRehearsed(work.test()))
                  ? null
                  : aftereffects.earlierCauseOf(work.test());
          if (cause != null) {
            RunNotices.add(
                Notice.Kind.WARNING,
                "%s has failed with %s, although none of its calls was rehearsed. It is reported as skipped, because %s. Check it in a run without the option rows."
                    .formatted(test, failure.getClass().getSimpleName(), cause));
          }
        });
    return message;
  }
}
