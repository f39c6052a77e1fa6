package dev.redflag.production.datacollider;

import dev.redflag.agent.options.CollideOptions;
import dev.redflag.agent.transform.OtherAgents;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.instrument.config.Scope;
import dev.redflag.production.aim.Suspects;
import dev.redflag.production.instrument.sampling.AccessSite;
import dev.redflag.production.instrument.sampling.EndlessLoops;
import dev.redflag.production.instrument.sampling.ObjectCalls;
import dev.redflag.production.instrument.sampling.SiteWeaver;
import dev.redflag.production.reweave.Reweaver;
import dev.redflag.production.reweave.SiteRun;
import dev.redflag.production.runtime.datacollider.Collider;
import dev.redflag.production.runtime.datacollider.ColliderSettings;
import dev.redflag.production.runtime.sampling.WaitBudget;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.OwnPackages;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.Instrumentation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.objectweb.asm.tree.MethodNode;

/**
 * The sampling of this JVM's accesses. As a thread of ours it changes once a period what is armed,
 * in one batch, if the budget allows it. Hooks stay until they cost too much or are too many, since
 * taking them out would discard compiled code again.
 */
public final class Collide implements SiteRun {
  /** How often classes are changed at most. */
  private static final long PERIOD_MILLIS = 1_000;

  /** How often is looked whether sites that have fired are to fire once more. */
  private static final long AGAIN_MILLIS = 250;

  /** Stacks are sampled for at most one part in this many of the time. */
  private static final int STACK_SAMPLING = 500;

  /** The part of the groups that makes room where too many are armed and never met. */
  private static final int SOME = 10;

  private static final long NANOS_A_MILLI = 1_000_000;
  private static final double NANOS_A_SECOND = 1e9;

  private final CollideOptions options;
  private final Collider collider;
  private final Consumer<String> says;
  private final Set<String> refused = ConcurrentHashMap.newKeySet();
  private final Sampling sampling;
  private final LoadedCode code;
  private final BusyCode busy = new BusyCode(this::sampleStacks);
  private final CollectionFailures failures;
  private final Rate rate;
  private final SharedCode shared = new SharedCode();
  private final BatchChooser chooser;
  private final NamedSites named;
  private final BatchBudget budget;
  private final Shortfall shortfall;
  private final long start = System.nanoTime();

  /** Classes whose hooks are not as they shall be. */
  private final Set<String> stale = new HashSet<>();

  /** Null if classes get no hooks as they load. */
  private final LoadingBudget loading;

  private volatile Reweaver reweaver;

  /** Classes that keep hooks after the end. */
  private int left;

  /** When something is done next. */
  private long next = start + PERIOD_MILLIS * NANOS_A_MILLI;

  private long met;
  private long looked;

  /** How many sites had fired then, repeats included. */
  private long fired;

  private long lastStackSample = start;
  private long stackSampleCost;

  private Collide(
      CollideOptions options,
      Suspects suspects,
      Collider collider,
      Coverage coverage,
      Scope scope,
      Instrumentation instrumentation,
      Consumer<String> says,
      ColdCode cold) {
    this.options = options;
    this.failures = new CollectionFailures(instrumentation);
    this.loading = cold == null ? null : cold.budget;
    this.budget =
        new BatchBudget(
            collider,
            CodeCache.of(instrumentation),
            new ClassPrices(shared::isHot),
            options.maxShare(),
            start);
    this.named = new NamedSites(options.sites(), collider, says);
    this.says = says;
    this.collider = collider;
    this.rate = new Rate(options.rate());
    this.sampling =
        new Sampling(collider, coverage, scope, refused, named, options.watchesNearMisses(), cold);
    this.code = new LoadedCode(instrumentation, scope, suspects, refused);
    this.chooser = new BatchChooser(code, sampling, budget, options.seed());
    this.looked = start;
    double pauseShare = options.maxShare() * (1 - BatchBudget.INSTRUMENTATION);
    double affordable = pauseShare * PERIOD_MILLIS / options.delayMillis();
    this.shortfall = new Shortfall(Math.min(options.rate(), affordable), start);
  }

  /**
   * Begins: from now on what is named is armed; the rest is done by the thread.
   *
   * @param suspects what is sampled before others
   * @param says takes sentences about what cannot be sampled, from any thread
   */
  public static Collide attach(
      CollideOptions options,
      Suspects suspects,
      Collider collider,
      Coverage coverage,
      Scope scope,
      Instrumentation instrumentation,
      Consumer<String> says) {
    return begin(options, suspects, collider, coverage, scope, instrumentation, says, null);
  }

  /** Begins a run in which {@code cold}, unless it is null, instruments the classes that load. */
  static Collide begin(
      CollideOptions options,
      Suspects suspects,
      Collider collider,
      Coverage coverage,
      Scope scope,
      Instrumentation instrumentation,
      Consumer<String> says,
      ColdCode cold) {
    Collide made =
        new Collide(options, suspects, collider, coverage, scope, instrumentation, says, cold);
    boolean named = !options.sites().isEmpty();
    double maxShare = options.maxShare() * (named ? 1 : 1 - BatchBudget.INSTRUMENTATION);
    long delay = options.delayMillis() * NANOS_A_MILLI;
    // Nothing is retransformed in the first second, so cold code may pause for its whole budget.
    long least = (cold == null ? 1 : 2) * WaitBudget.LEAST_NANOS;
    collider.begin(
        new ColliderSettings(
            maxShare,
            delay,
            named ? delay : ColliderSettings.shortNanos(maxShare, options.rate(), delay),
            least,
            options.seed()));
    collider.excuse(new OptimisticReads(instrumentation));
    made.met = collider.met();
    made.sampling.learning(made.code);
    collider.nearMisses().begin(options.rate(), least, options.seed());
    if (cold == null) {
      warmUp();
      made.look();
    } else {
      ObjectCalls.prepare();
      made.failures.setInstalled(true);
    }
    made.reweaver = Reweaver.begin(instrumentation, made.sampling);
    if (cold != null && OtherAgents.isBeforeMain()) {
      made.reweaver.announcePreloaded(made.code::isChecked);
    }
    made.weaveNamed();
    return made;
  }

  /** Has what weaves loaded now: a batch shall cost what batches cost. */
  private static void warmUp() {
    try (InputStream in = ClassLoader.getSystemResourceAsStream("java/redflag/SiteHook.class")) {
      if (in != null) {
        byte[] bytes = in.readAllBytes();
        Map<AccessSite, Integer> hooks = new HashMap<>();
        SiteWeaver weaver = SiteWeaver.withObjectCalls(bytes);
        weaver.accesses().stream().filter(a -> a.bar() == null).forEach(a -> hooks.put(a, 1));
        weaver.weave(hooks);
      }
    } catch (IOException e) {
      // the first batch costs more
    }
  }

  /** Has what makes up a batch loaded, too, and reads the classes that are loaded already. */
  private void look() {
    if (options.rate() > 0 && options.sites().isEmpty()) {
      budget.startBatch();
      chooser.update(Set.of(), Set.of());
      code.forget();
      busy.look(Collide::isProgram);
    }
  }

  @Override
  public void run() {
    try {
      while (!collider.awaitEnd(pause())) {
        if (isOver()) {
          break;
        }
        watch();
        if (System.nanoTime() >= next) {
          step();
          next = System.nanoTime() + PERIOD_MILLIS * NANOS_A_MILLI;
        }
      }
    } catch (InterruptedException e) {
      // nobody has reason to interrupt it
    } catch (Throwable error) {
      Faults.caught(error);
      says.accept("sampling stopped because of an internal error: " + error + ".");
    }
    end();
  }

  private long pause() {
    long now = System.nanoTime();
    long pause = Math.min(AGAIN_MILLIS, millis(next - now));
    return options.forMillis() == 0
        ? pause
        : Math.min(pause, millis(start + options.forMillis() * NANOS_A_MILLI - now));
  }

  private static long millis(long nanos) {
    return Math.max(1, nanos / NANOS_A_MILLI);
  }

  private boolean isOver() {
    return options.forMillis() != 0
        && (System.nanoTime() - start) / NANOS_A_MILLI >= options.forMillis();
  }

  @Override
  public synchronized void end() {
    collider.end();
    if (reweaver != null) {
      reweaver.detach();
      failures.setInstalled(false);
      left = reweaver.left();
      reweaver = null;
    }
  }

  @Override
  public synchronized int left() {
    return left;
  }

  @Override
  public void complain() {
    named.reportSafeSites();
    String missing = named.describeMissing();
    if (missing != null) {
      says.accept(missing);
    }
  }

  /** Returns a sentence if sampling was asked for but no access was sampled, and otherwise null. */
  public String nothingSampled() {
    if (collider.sampled() > 0 || options.rate() == 0) {
      return null;
    }
    return "datacollider sampled no access, so nothing was checked. "
        + (options.sites().isEmpty()
            ? (loading != null
                ? "No selected class used a mutable field or a collection; check the options 'includes' and 'excludes'."
                : "It needs a program that is busy for several seconds, and a budget that pays for recompiling a running class. Sample for longer, or use the default detector for short runs.")
            : "Check that the program reaches the sites that option 'sites' names.");
  }

  /**
   * Returns a warning if far fewer accesses were sampled than the budget allows, and otherwise
   * null.
   */
  public String describeShortfall() {
    return collider.sampled() == 0 ? null : shortfall.describeRun();
  }

  /** Returns a sentence about the cost of sampling at random, or null if sites were named. */
  public String describeCost() {
    if (!options.sites().isEmpty() || options.rate() == 0) {
      return null;
    }
    String cost =
        String.format(
            Locale.ROOT,
            "datacollider took %d samples and spent %.1f%% of the run, of a budget of %.1f%%.",
            collider.fired(),
            100 * collider.spentShare(),
            100 * options.maxShare());
    if (options.watchesNearMisses()) {
      cost +=
          " It watched "
              + Plural.of(collider.nearMisses().watched(), "access")
              + " for near misses.";
    }
    if (loading != null) {
      cost += " " + loading.describe();
    }
    Set<String> waiting = failures.callers();
    if (!waiting.isEmpty()) {
      cost +=
          " A JDK collection threw an exception in "
              + waiting.iterator().next()
              + ", but the run ended before its users could be instrumented.";
    }
    return cost;
  }

  // ---- a period ---------------------------------------------------------------------------------

  private synchronized void step() {
    if (reweaver == null) {
      return;
    }
    sampling.armMissed();
    if (!options.sites().isEmpty()) {
      weaveNamed();
      sampling.arm();
    } else if (options.rate() > 0) {
      measure();
      sampling.armAgain(1); // Even in debt, hooks that are paid for are used.

      if (budget.areHooksExpensive() && budget.isInDebt()) {
        retireBusiestHooks();
      }
      if (failures.hasCallers() ? budget.affordsBatchAfterFailure() : budget.affordsBatch()) {
        batch();
        code.forget();
      } else if (failures.hasCallers()) {
        collider.nearMisses().reviveCallsIn(failures.callers());
      }
    }
  }

  /** Learns what the last period brought. */
  private void measure() {
    long now = System.nanoTime();
    double seconds = (now - looked) / NANOS_A_SECOND;
    long metNow = collider.met();
    rate.learn(metNow - met, seconds);

    looked = now;
    fired = collider.fired();
    met = metNow;
    String warning = shortfall.update(now, collider.sampled());
    if (warning != null) {
      says.accept(warning);
    }
  }

  /**
   * Charges the latest costs. If too few sites have fired in this period, they are armed again,
   * which costs only the pauses.
   */
  private synchronized void watch() throws InterruptedException {
    if (reweaver == null || !options.sites().isEmpty() || options.rate() == 0) {
      return;
    }
    budget.chargeWork(reweaver.takeLoading() + (loading == null ? 0 : loading.takeCost()));
    budget.measureHooks();
    budget.chargeElapsed();
    collider.nearMisses().renewCredit(budget.watchableIn(AGAIN_MILLIS * NANOS_A_MILLI));
    long now = System.nanoTime();
    failures.collect(now);
    if (budget.affordsMorePauses()
        && collider.fired() - fired < options.rate() * (now - looked) / NANOS_A_SECOND) {
      sampling.armAgain((int) Math.ceil(options.rate() * AGAIN_MILLIS / PERIOD_MILLIS));
    }
    if ((now - lastStackSample) / STACK_SAMPLING >= stackSampleCost) {
      long begun = budget.threadTime();
      busy.look(Collide::isProgram);
      stackSampleCost = budget.threadTime() - begun;
      budget.chargeWork(stackSampleCost);
      lastStackSample = now;
    }
  }

  private static boolean isProgram(String className) {
    return !ClassPrices.isJdk(className) && !OwnPackages.contains(className);
  }

  private Map<Thread, StackTraceElement[]> sampleStacks() {
    Map<Thread, StackTraceElement[]> stacks = Thread.getAllStackTraces();
    stacks.forEach(
        (thread, stack) -> {
          Thread.State state = thread.getState();
          if (state == Thread.State.RUNNABLE || state == Thread.State.BLOCKED) {
            shared.add(thread, stack, Collide::isProgram);
          }
        });
    return stacks;
  }

  private void batch() {
    long begun = budget.threadTime();
    budget.startBatch();
    chooser.update(shared.classes(), collider.nearMisses().takeUndersampled());
    Set<String> failing = failures.takeCallers();
    // After a failure, it is worth the risk that a finite loop ends in the interpreter.
    Predicate<MethodNode> loop =
        failing.isEmpty() ? EndlessLoops::hasLoop : EndlessLoops::hasEndlessLoop;
    Set<String> kept = busy.look(Collide::isProgram, frame -> code.mayHave(loop, frame));
    Set<String> users = code.sharingCollectionsWith(failing);
    if (!failing.isEmpty()) {
      chooser.chooseAfterFailure(users, stale, kept);
    } else if (!stale.isEmpty() && budget.priceOfRemoval(stale) > budget.credit()) {
      // Retired hooks are removed before others are added.
      budget.saveFor(budget.priceOfRemoval(stale));
      budget.chargeBatch(Set.of(), workSince(begun));
      return;
    } else {
      if (sampling.size() >= Rate.MOST) {
        stale.addAll(sampling.removeSome(Rate.MOST / SOME));
      }
      if (options.uniform()) {
        chooser.chooseUniformly(rate.groups(), stale, kept);
      } else {
        chooser.choose(rate.groups(), stale, kept);
      }
    }
    sampling.publish();
    Set<String> changed = change(kept);
    collider.nearMisses().suspectCallsIn(users);

    if (!changed.isEmpty() && options.watchesNearMisses()) {
      failures.setInstalled(true); // After an attach, the first retransformation is expensive.
    }
    budget.chargeBatch(changed, workSince(begun));
    sampling.arm();
  }

  /**
   * Turns off the hooks that run most often, which leaves a load and a branch of each. A later
   * batch removes those too.
   */
  private void retireBusiestHooks() {
    long begun = budget.threadTime();
    Set<String> classes =
        options.uniform() ? new HashSet<>(sampling.classes()) : collider.nearMisses().takeBusiest();
    Set<String> rotated = new HashSet<>(classes);
    rotated.retainAll(sampling.classes());
    stale.addAll(rotated);
    // A running loop cannot get its hooks back, so it keeps them for longer.
    Set<String> retired = budget.isDeepInDebt() ? classes : rotated;
    if (!retired.isEmpty()) {
      sampling.removeClasses(retired);
      budget.onHooksChanged();
    }
    budget.chargeWork(budget.threadTime() - begun);
  }

  private long workSince(long threadTime) {
    return Math.max(budget.threadTime() - threadTime, reweaver.takeChanging());
  }

  /** Has the classes changed whose hooks are not as they shall be, but for those that keep them. */
  private Set<String> change(Set<String> kept) {
    Set<String> now = new TreeSet<>(stale);
    now.removeAll(kept);
    if (!now.isEmpty()) {
      reweaver.reweaveSome(internal(now));
      collider.costs().addSkipped(reweaver.takeLeftOut());
    }
    stale.removeAll(now);
    return now;
  }

  /** Arms the named sites in classes that are loaded, and watches their fields elsewhere. */
  private void weaveNamed() {
    if (options.sites().isEmpty()) {
      return;
    }
    Set<String> classes = new TreeSet<>();
    if (named.describeMissing() != null) {
      classes.addAll(named.classes());
    }
    Set<FieldName> fields = named.takeNewFields();
    if (fields != null) {
      code.scan();
      for (FieldName field : fields) {
        classes.addAll(code.resembling(field));
      }
    }
    reweaver.reweave(internal(classes));
  }

  private static Set<String> internal(Set<String> classes) {
    Set<String> internal = new HashSet<>();
    for (String name : classes) {
      internal.add(name.replace('.', '/'));
    }
    return internal;
  }
}
