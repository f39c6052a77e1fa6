package dev.redflag.repeat.guard;

import dev.redflag.agent.context.CallStack;
import dev.redflag.agent.lifecycle.JvmEnd;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.tests.TestExtension;
import dev.redflag.agent.tests.TestId;
import dev.redflag.agent.tests.TestObserver;
import dev.redflag.analysis.run.Notice;
import dev.redflag.repeat.guard.Rule.Action;
import dev.redflag.repeat.guard.Rule.Ruling;
import dev.redflag.repeat.patch.Event;
import dev.redflag.repeat.record.Effect;
import dev.redflag.repeat.record.TestLog;
import dev.redflag.runtime.hook.EffectListener;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import dev.redflag.text.Throwables;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Logs each effect that the {@link Rule} refuses, with the tests that may have caused it.
 *
 * <p>A JVM has one role for its whole life. In the ordinary run, every call then proceeds. In a
 * repetition and in its workers, the refused call throws. Safe for use by several threads. Callers
 * of all methods but the hook have the detector's hooks off.
 */
public final class Guard implements TestObserver, EffectListener {
  private final boolean isRepeating;
  private final boolean servesAnnotation;
  private final TestLog log;
  private final Calls calls;
  private volatile boolean isLifted;

  /** Guarded by this object, like all fields below. */
  private final Causes causes = new Causes();

  /** By test or class, the effects that it has had or attempted. */
  private final Map<String, Set<Effect>> charged = new HashMap<>();

  /** The effects between two tests, of which either class may be the cause. */
  private final Set<Effect> unclaimed = new HashSet<>();

  /** The running tests and set-up methods, as opposed to containers. */
  private final Set<TestCase> methods = new HashSet<>();

  /** By class whose initializer was refused an effect, that effect. */
  private final Map<String, Effect> unusable = new HashMap<>();

  private final List<Effect> refusals = new ArrayList<>();

  Guard(Options options) throws IOException {
    this.isRepeating = options.repetition() || options.explore().worker();
    this.servesAnnotation = isRepeating && !options.repetition();
    // The worker of an annotation must not change the record of the ordinary run.
    Path directory = servesAnnotation ? null : options.deep();
    this.log = new TestLog(directory);
    BuildFiles files =
        new BuildFiles(
            directory,
            Path.of(""),
            options.reporting().layout().outputs(),
            options.twins().allowedPaths());
    for (Path path : options.twins().restoredPaths()) {
      files.addOwn(FileChange.real(path));
    }
    this.calls =
        new Calls(
            new Rule(options.twins(), files, new Servers(options.twins().allowedHosts())),
            isRepeating,
            servesAnnotation ? options.launch() : directory);
  }

  /** Returns the log of this JVM's tests. */
  public TestLog log() {
    return log;
  }

  /**
   * Reports whether a worker now runs the test for which {@code @Explore} has started it. The user
   * has asked for the effects of that test, but not for those of the tests that precede it.
   */
  public void onRequestedTest(boolean isRunning) {
    isLifted = isRunning && servesAnnotation;
  }

  /** Returns how many calls were refused so far. */
  public synchronized int countRefusals() {
    return refusals.size();
  }

  /** Returns the effect that was refused after this many others, if there is one. */
  public synchronized @Nullable Effect refusalAfter(int count) {
    return count < refusals.size() ? refusals.get(count) : null;
  }

  @Override
  public void onEffect(@Nullable Object[] call, String event, String method) throws IOException {
    Event kind = Event.valueOf(event);
    if (isLifted
        && kind != Event.LISTEN
        && kind != Event.BIND
        && kind != Event.CONTAINER
        && kind != Event.PROPERTY) {
      return;
    }
    ThreadState t = Threads.current();
    boolean outer = t.enterRuntime();
    Ruling ruling;
    try {
      ruling = calls.judge(kind, method, call);
      Effect effect = ruling.effect();
      if (effect != null
          && !isLifted
          && (isRepeating || Caller.ofCurrentThread() != Caller.RUNNER)) {
        add(t.history.work, effect);
      }
    } catch (IOException | RuntimeException | LinkageError e) {
      RunNotices.add(Notice.Kind.INCOMPLETE, "the guard could not check an effect (" + e + ").");
      ruling = Ruling.FAIL;
    } finally {
      t.inRuntime = outer;
    }
    if (isRepeating && !isLifted && ruling.action().compareTo(Action.FAIL) >= 0) {
      refuse(kind, ruling.effect());
    }
  }

  private static void refuse(Event event, @Nullable Effect effect) throws IOException {
    String message =
        "Redflag does not let a repeated test reach " + (effect == null ? "this" : effect.target());
    if (event == Event.LIBRARY || event == Event.SYMBOL) {
      throw new UnsatisfiedLinkError(message);
    }
    throw (effect == null && event == Event.CONNECT)
        ? new ConnectException("Connection refused")
        : new IOException(message);
  }

  private synchronized void add(@Nullable Work work, Effect effect) {
    if (causes.isIdle() && JvmEnd.hasBegun()) {
      return; // No test is the cause of a shutdown hook's effect, and each repetition refuses it.
    }
    causes.of(work).forEach(name -> charge(name, effect));
    if (causes.isIdle()) {
      unclaimed.add(effect);
    }
    if (isRepeating) {
      refusals.add(effect);
      for (StackTraceElement frame : CallStack.trace()) {
        if (frame.getMethodName().equals("<clinit>")) {
          unusable.put(frame.getClassName(), effect);
        }
      }
    }
  }

  private void charge(String name, Effect effect) {
    if (charged.computeIfAbsent(name, key -> new HashSet<>()).add(effect)) {
      log.addEffect(name, effect);
    }
  }

  /** A class cannot be initialized a second time, so each later test that needs it fails. */
  @Override
  public synchronized void onException(String name, Throwable thrown) {
    for (Throwable cause : Throwables.chainOf(thrown)) {
      if (cause instanceof NoClassDefFoundError) {
        Effect effect = unusable.get(String.valueOf(cause.getMessage()).replaceFirst(".* ", ""));
        if (effect != null) {
          charge(name, effect);
        }
      }
    }
  }

  @Override
  public synchronized boolean hasStopped(String test) {
    return isRepeating && charged.containsKey(test);
  }

  @Override
  public synchronized void onClass(String name) {
    causes.onClass(name);
  }

  @Override
  public synchronized void onStart(TestCase test) {
    causes.onStart(test);
    unclaimed.forEach(effect -> charge(TestId.classOf(test.name()), effect));
    unclaimed.clear();
    if (test.isRunningTest()) {
      methods.add(test);
    }
  }

  @Override
  public synchronized void onFinish(
      TestCase test, boolean isTest, TestExtension.@Nullable Result result) {
    causes.onFinish(test);
    if (methods.remove(test) && !isTest) { // It is a set-up method of TestNG.
      List.copyOf(charged.getOrDefault(test.name(), Set.of()))
          .forEach(effect -> charge(TestId.classOf(test.name()), effect));
    }
  }
}
