package dev.redflag.fleet.simulation;

import dev.redflag.fleet.Assignment;
import dev.redflag.fleet.RunReport;
import dev.redflag.fleet.RunReport.Kind;
import dev.redflag.fleet.SitePairName;
import dev.redflag.fleet.StoreAddress;
import dev.redflag.fleet.StoreException;
import dev.redflag.fleet.Version;
import dev.redflag.fleet.store.Store;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;

/**
 * Has many threads do what the launchers of a fleet do, each a run after the other: open the store,
 * ask, close it, open it anew, tell what came of the run. The store is true, the runs take no time,
 * so that the store has as much to do as it can.
 *
 * <p>Like a launcher, a run that gets no answer repeats its machine's last task, and a report that
 * the store does not take is kept for a later run. What is left at the end is uploaded once more.
 */
public final class Simulation {
  private static final int STACK = 256 * 1024;

  /** A run that observes meets each site with this chance. */
  private static final double MEETS = 0.5;

  private static final long MADE_UP_MILLIS = 1_000;
  private static final long MADE_UP_WAIT = 20;

  /**
   * What to simulate.
   *
   * @param jvms how many at a time, 1 at least
   * @param runs how many in all, 1 at least
   * @param pairs that the program has, 1 at least
   * @param races how many of them are races, at most {@code pairs / 26}, rounded up
   * @param luck chance that a run which chases a race proves it, from 0 to 1
   * @param seed of what the runs see and prove
   */
  public record Settings(int jvms, int runs, int pairs, int races, double luck, long seed) {
    /** How many races there can be in so many pairs. */
    public static int mostRaces(int pairs) {
      return (pairs + SimulatedProgram.PAIRS_A_VARIABLE - 1) / SimulatedProgram.PAIRS_A_VARIABLE;
    }
  }

  /**
   * What came of it.
   *
   * @param pairs that the program had
   * @param observed runs that observed
   * @param chased runs that chased
   * @param failed runs whose report never reached the store
   * @param unanswered runs to which the store gave no answer
   * @param deferred runs whose report was kept for later
   * @param trouble why the store was last unavailable; null if it never was
   * @param seconds how long it took
   * @param asking time to open the store and be told what to do
   * @param telling time to open it and tell
   * @param proved by which run each race was proved, in order; as many as were
   * @param acknowledged the ids of the runs whose reports the store has accepted
   */
  public record Result(
      long pairs,
      int observed,
      int chased,
      int failed,
      int unanswered,
      int deferred,
      String trouble,
      double seconds,
      Latencies asking,
      Latencies telling,
      List<Integer> proved,
      Set<String> acknowledged) {}

  private final StoreAddress address;
  private final Settings settings;
  private final SimulatedProgram program;
  private final Version version = Version.of("simulated", Map.of());

  // All below is guarded by this.

  private final long[] asking;
  private final long[] telling;
  private final Map<String, Integer> provedBy = new LinkedHashMap<>();
  private final List<String> acknowledged = new ArrayList<>();
  private int begun;
  private int asked;
  private int ended;
  private int observed;
  private int chased;
  private int unanswered;
  private int deferred;
  private final List<RunReport> leftOver = new ArrayList<>();
  private String trouble;

  /**
   * @param address of a store that is empty, or not there yet
   */
  public Simulation(StoreAddress address, Settings settings) {
    this.address = address;
    this.settings = settings;
    this.program = new SimulatedProgram(settings.pairs(), settings.races());
    this.asking = new long[settings.runs()];
    this.telling = new long[settings.runs()];
  }

  /**
   * Simulates.
   *
   * @throws StoreException where the store cannot be had, or is not empty
   */
  public Result run() throws StoreException {
    try (Store store = Store.open(address)) {
      if (!store.status().isEmpty()) {
        throw StoreException.wrongUse(
            "the store '"
                + address
                + "' already has runs, and the simulated ones would stay among them; use an"
                + " empty store");
      }
      store.addStaticPairs(version, program.pairs(), Map.of(), System.currentTimeMillis());
      long start = System.nanoTime();
      List<Thread> jvms = new ArrayList<>();
      for (int i = 0; i < Math.min(settings.jvms(), settings.runs()); i++) {
        Thread jvm = new Thread(null, this::runs, "simulated-jvm-" + i, STACK);
        jvms.add(jvm);
        jvm.start();
      }
      for (Thread jvm : jvms) {
        join(jvm);
      }
      upload(leftOver);
      return result((System.nanoTime() - start) / 1e9);
    }
  }

  private static void join(Thread thread) {
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized Result result(double seconds) {
    List<Integer> proved = new ArrayList<>(provedBy.values());
    proved.sort(null);
    return new Result(
        program.pairs().pairs(),
        observed,
        chased,
        settings.runs() - ended,
        unanswered,
        deferred,
        trouble,
        seconds,
        Latencies.of(Arrays.copyOf(asking, asked)),
        Latencies.of(Arrays.copyOf(telling, ended)),
        proved,
        Set.copyOf(acknowledged));
  }

  /** What one JVM after the other does in a place. */
  private void runs() {
    Assignment last = new Assignment.Idle("", false);
    List<RunReport> kept = new ArrayList<>();
    for (int run = begin(); run >= 0; run = begin()) {
      String id;
      long start = System.nanoTime();
      try (Store store = Store.open(address)) {
        last = store.assignSeveralPairs(version, System.currentTimeMillis());
        id = last.run();
        asked(System.nanoTime() - start);
      } catch (StoreException e) {
        id = UUID.randomUUID().toString();
        unanswered(e);
      }
      kept.add(0, report(id, last, new SplittableRandom(settings.seed() * settings.runs() + run)));
      int before = kept.size();
      upload(kept);
      if (kept.size() == before) {
        deferred();
      }
    }
    synchronized (this) {
      leftOver.addAll(kept);
    }
  }

  /** Uploads reports, and removes those that the store has acknowledged. */
  private void upload(List<RunReport> reports) {
    long start = System.nanoTime();
    try (Store store = Store.open(address)) {
      while (!reports.isEmpty()) {
        store.report(reports.get(0));
        ended(reports.remove(0), System.nanoTime() - start);
        start = System.nanoTime();
      }
    } catch (StoreException e) {
      synchronized (this) {
        trouble = e.getMessage();
      }
    }
  }

  private synchronized int begin() {
    return begun < settings.runs() ? begun++ : -1;
  }

  private synchronized void asked(long nanos) {
    asking[asked++] = nanos;
  }

  /** Records an acknowledged run. */
  private synchronized void ended(RunReport report, long nanos) {
    telling[ended++] = nanos;
    acknowledged.add(report.run());
    observed += report.kind() == Kind.OBSERVE ? 1 : 0;
    chased += report.kind() == Kind.CHASE ? 1 : 0;
    if (report.proved()) {
      provedBy.putIfAbsent(program.race(report.first(), report.second()), ended);
    }
    for (SitePairName pair : report.othersProved()) {
      provedBy.putIfAbsent(program.race(pair.first(), pair.second()), ended);
    }
  }

  private synchronized void deferred() {
    deferred++;
  }

  private synchronized void unanswered(StoreException e) {
    unanswered++;
    trouble = e.getMessage();
  }

  private RunReport report(String id, Assignment assignment, SplittableRandom luck) {
    if (assignment instanceof Assignment.Chase chase) {
      boolean proved = proves(chase.pairs().get(0), luck);
      List<SitePairName> others =
          chase.others().stream().filter(pair -> proves(pair, luck)).toList();
      Map<String, String> findings = proved ? Map.of(chase.first(), "{}") : Map.of();
      return report(id, Kind.CHASE, chase.first(), chase.second(), List.of(), findings, others);
    }
    List<String> met = new ArrayList<>();
    if (assignment instanceof Assignment.Observe observe) {
      for (var group : observe.pairs().groups()) {
        for (var site : group.sites()) {
          String name = site.name().toString();
          if (luck.nextDouble() < MEETS && !observe.seen().contains(name)) {
            met.add(name);
          }
        }
      }
    }
    return report(
        id,
        assignment instanceof Assignment.Idle ? Kind.IDLE : Kind.OBSERVE,
        null,
        null,
        met,
        Map.of(),
        List.of());
  }

  private boolean proves(SitePairName pair, SplittableRandom luck) {
    return luck.nextDouble() < settings.luck() && program.race(pair.first(), pair.second()) != null;
  }

  private RunReport report(
      String id,
      Kind kind,
      String first,
      String second,
      List<String> seen,
      Map<String, String> findings,
      List<SitePairName> othersProved) {
    return new RunReport(
        id,
        version.program(),
        version.digest(),
        kind,
        first,
        second,
        System.currentTimeMillis(),
        0,
        MADE_UP_MILLIS,
        kind == Kind.CHASE ? MADE_UP_WAIT : 0,
        0,
        kind == Kind.CHASE ? 1 : 0,
        !findings.isEmpty(),
        seen,
        findings,
        othersProved,
        List.of());
  }
}
