package dev.redflag.twins.round;

import dev.redflag.agent.output.RunNotices;
import dev.redflag.agent.output.StandardError;
import dev.redflag.agent.tests.TestObserver;
import dev.redflag.agent.tests.TestObserver.Outcome;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.finding.Remark;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Twinning;
import dev.redflag.twins.roots.Ruling;
import dev.redflag.twins.shared.Hidden;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What became of the tests and the races of this JVM's twins. Safe for use by several threads. */
public final class TwinLog {
  private static final int MAX_UNSHARED = 20;

  private final boolean all;
  private final boolean verbose;
  private final Supplier<TestObserver> observer;
  private final List<Remark> unfinished = new ArrayList<>();
  private final List<String> failedAssertions = new ArrayList<>();
  private final List<Remark> notTwinned = new ArrayList<>();
  private final Map<String, Set<Ruling>> dropped = new LinkedHashMap<>();
  private final Map<String, Integer> unshared = new TreeMap<>();

  /** The tests whose method has run in both twins at once, even if one of them ended early. */
  private final Set<String> overlapped = new HashSet<>();

  /** The classes that main code creates for the work of one call. */
  private final Set<String> perCall = ConcurrentHashMap.newKeySet();

  private long twinned;
  private boolean sharedInstance;

  public TwinLog(boolean all, boolean verbose, Supplier<TestObserver> observer) {
    this.observer = observer;
    this.all = all;
    this.verbose = verbose;
  }

  /** Counts a test, given the classes of which each twin had its own instances. */
  synchronized void addTwinned(String test, boolean hasShared, Set<Class<?>> classes) {
    if (isGuessing()) {
      return;
    }
    twinned++;
    overlapped.add(test);
    sharedInstance |= hasShared;
    for (Class<?> type : classes) {
      String name = type.getName();
      if (!Enum.class.isAssignableFrom(type)
          && !type.isRecord()
          && !Throwable.class.isAssignableFrom(type)
          && !name.endsWith("Builder")) {
        // A test is usually named after the class that it is about.
        unshared.merge(name, test.startsWith(name) ? 4 : 1, Integer::sum);
      }
    }
  }

  /** The summary counts each test once, so it leaves out the second pass of twins. */
  private boolean isGuessing() {
    return !observer.get().guessedClasses().isEmpty();
  }

  /** Notes that both twins of a test have ended without a failure. */
  void addFinished(String test) {
    observer.get().onOutcome(test, Outcome.FINISHED_AS_TWINS, "");
  }

  /** Counts a test of which one twin did not get as far as the code under test. */
  synchronized void addEndedEarly(String test) {
    overlapped.add(test);
    addNotTwinned(test, "a twin threw before it reached the code under test");
  }

  /** Notes a class that main code creates and uses within one call, so that no threads share it. */
  public void addPerCallClass(String className) {
    perCall.add(className);
  }

  /** Counts a test that did not run in two threads at once. */
  public synchronized void addNotTwinned(String test, String reason) {
    if (!isGuessing()) {
      notTwinned.add(new Remark(test, reason));
    }
    observer.get().onOutcome(test, Outcome.NOT_TWINNED, reason);
    if (verbose) {
      StandardError.say(Printable.of(test + " is not twinned, because " + reason + "."));
    }
  }

  /** Notes a failure that is reported as a skip, and returns the message of that skip. */
  public String addUnfinished(String test, Throwable failure) {
    String shown = Remark.reasonOf(failure);
    synchronized (this) {
      if (!isGuessing()) {
        unfinished.add(new Remark(test, shown));
        if (TwinFailures.isAssertion(failure) && overlapped.contains(test)) {
          failedAssertions.add(test);
        }
      }
    }
    Hidden.run(
        () -> {
          observer.get().onException(test, failure);
          observer.get().onOutcome(test, Outcome.UNFINISHED, shown);
        });
    return "With twins, only a race fails a test. This test did not finish: " + shown;
  }

  synchronized void addDropped(String variable, Ruling drop) {
    boolean isNew =
        dropped.computeIfAbsent(variable, name -> EnumSet.noneOf(Ruling.class)).add(drop);
    if (isNew && verbose) {
      StandardError.say(
          Printable.of(
              "dropped a race between twins on " + variable + ", because " + drop.reason() + "."));
    }
    if (isNew && drop == Ruling.LIMIT) {
      RunNotices.add(
          Notice.Kind.WARNING,
          "a test had too many objects to find the root of each race between its twins, so a finding may be missing. The option verbose names the variables.");
    }
  }

  /** Returns the results so far, or null if no test was to run as twins. */
  public synchronized @Nullable Twinning summary() {
    List<Remark> races = new ArrayList<>();
    dropped.forEach(
        (variable, drops) -> drops.forEach(drop -> races.add(new Remark(variable, drop.reason()))));
    List<String> likely =
        unshared.entrySet().stream()
            .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
            .map(Map.Entry::getKey)
            .filter(name -> !perCall.contains(name))
            .limit(MAX_UNSHARED)
            .toList();
    long tests = twinned + notTwinned.size();
    return (all || tests > 0)
        ? new Twinning(
            all,
            tests,
            twinned,
            unfinished,
            failedAssertions,
            notTwinned,
            races,
            !sharedInstance,
            likely)
        : null;
  }
}
