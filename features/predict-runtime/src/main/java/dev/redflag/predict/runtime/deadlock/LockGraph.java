package dev.redflag.predict.runtime.deadlock;

import dev.redflag.predict.runtime.race.Point;
import dev.redflag.predict.runtime.race.Predictor;
import dev.redflag.predict.runtime.race.SiteTable;
import dev.redflag.predict.runtime.race.SpinLock;
import dev.redflag.runtime.race.RaceSink;
import dev.redflag.runtime.thread.CallChain;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Work;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The lock-order graph of a run. It reports a cycle when the request occurs that completes it.
 *
 * <p>A repeated request costs one look into the thread's own cache. Only a new dependency, or an
 * occurrence at a new time, takes the graph's lock.
 */
@NullMarked
public final class LockGraph {
  private static final int MAX_LOCKS_PER_LOCK = 4_096;
  private static final int MAX_DEPENDENCIES_PER_PAIR = 32;
  private static final int MAX_OCCURRENCES = 16;
  private static final int UNSAMPLED_REQUESTS = 8_192;

  /** A prime, so that the sample does not follow a power-of-two rhythm of the program. */
  private static final int SAMPLING_PERIOD = 17;

  private final SpinLock guard = new SpinLock();
  private final SiteTable sites;
  private final @Nullable Predictor predictor;
  private final boolean perInstance;
  private final CycleSearch search = new CycleSearch();

  /** Whether the cycles with a signature were reported as proved. */
  private final Map<Long, Boolean> reported = new HashMap<>();

  /** Requests by a hash of their sites. Updated racily, which only shifts the sample. */
  private final long[] requestsBySites = new long[1 << 10];

  private long dependencies;
  private long dropped;

  /**
   * Creates an empty graph.
   *
   * @param predictor searches for witnesses; without it no cycle is proved
   * @param perInstance whether cycles through the same code are reported for all threads and locks
   */
  public LockGraph(SiteTable sites, @Nullable Predictor predictor, boolean perInstance) {
    this.sites = sites;
    this.predictor = predictor;
    this.perInstance = perInstance;
  }

  /**
   * Records a blocking request by a thread that holds other locks.
   *
   * @param point the request as an event of the predictor, if there is one
   * @param sink receives the cycles that are new, or newly proved
   */
  @SuppressWarnings("ReferenceEquality") // a clock is replaced only when it grows
  public void request(
      ThreadState t,
      LockingThread thread,
      LockNode lock,
      boolean shared,
      int site,
      @Nullable Point point,
      RaceSink sink) {
    Dependency known = thread.findRecent(lock, shared, site);
    if (known == null && point == null && isSampledOut(thread, lock, site)) {
      return;
    }
    Occurrence latest = known == null ? null : known.latest;
    int time = thread.hardOrder.stamp();
    if ((point == null
            && latest != null
            && latest.time() == time
            && latest.work() == t.history.work)
        || thread.holds(lock)) {
      return;
    }
    boolean outer = t.enterRuntime();
    try {
      Dependency dependency =
          known != null ? known : describe(t, thread, new Hold(lock, shared, site));
      Occurrence occurrence = new Occurrence(time, thread.hardOrder.clock(), point, t.history.work);
      for (Cycle cycle : add(thread, dependency, occurrence)) {
        sink.race(cycle.toRecord(t, sites), false);
      }
    } finally {
      t.inRuntime = outer;
    }
  }

  /**
   * Counts a request, and returns true if it is left out. Code that nests a stream of short-lived
   * locks, as a cache does with its entries, would otherwise replace the graph's edges all the
   * time. A request for a lock with outgoing edges can complete a cycle, and is always kept.
   */
  private boolean isSampledOut(LockingThread thread, LockNode lock, int site) {
    if (lock.requests != null || thread.holds(lock)) {
      return false;
    }
    int slot = thread.hashSites(site) & (requestsBySites.length - 1);
    long count = ++requestsBySites[slot];
    return count > UNSAMPLED_REQUESTS && count % SAMPLING_PERIOD != 0;
  }

  private static Dependency describe(ThreadState t, LockingThread thread, Hold wanted) {
    thread.hardOrder.id(); // other threads will ask for it
    Dependency dependency = new Dependency(thread.hardOrder, t.name(), wanted, thread.holds());
    Dependency similar = thread.findSimilar(dependency);
    if (similar != null && similar.latest != null && similar.latest.work() == t.history.work) {
      dependency.stack = similar.stack;
    } else if (t.thread != null) {
      dependency.stack = new CallChain();
    }
    return dependency;
  }

  private List<Cycle> add(LockingThread thread, Dependency described, Occurrence occurrence) {
    guard.lock();
    try {
      Dependency dependency = intern(thread, described);
      thread.remember(dependency);
      Occurrence latest = dependency.latest;
      if (occurrence.point() == null
          && latest != null
          && latest.time() == occurrence.time()
          && latest.work() == occurrence.work()) {
        return List.of();
      }
      if (dependency.occurrences.size() == MAX_OCCURRENCES) {
        dependency.occurrences.remove(MAX_OCCURRENCES / 2); // keeps the oldest and the newest
      }
      dependency.occurrences.add(occurrence);
      dependency.latest = occurrence;
      return dependency.wanted.lock().requests == null
          ? List.of()
          : newCycles(dependency, occurrence.work());
    } finally {
      guard.locked = 0;
    }
  }

  /** Returns the equal dependency that the graph has, after adding this one if there is none. */
  private Dependency intern(LockingThread thread, Dependency dependency) {
    Hold wanted = dependency.wanted;
    for (Dependency known :
        group(dependency.held[dependency.held.length - 1].lock(), wanted.lock())) {
      if (thread.matches(known, wanted.lock(), wanted.shared(), wanted.site())) {
        return known;
      }
    }
    dependencies++;
    for (Hold hold : dependency.held) {
      List<Dependency> group = group(hold.lock(), wanted.lock());
      if (group.size() == MAX_DEPENDENCIES_PER_PAIR) {
        group.remove(MAX_DEPENDENCIES_PER_PAIR / 2);
        dropped++;
      }
      group.add(dependency);
    }
    return dependency;
  }

  private List<Dependency> group(LockNode held, LockNode wanted) {
    Map<LockNode, List<Dependency>> requests = held.requests;
    if (requests == null) {
      requests = new LinkedHashMap<>(2);
      held.requests = requests;
    }
    List<Dependency> group = requests.get(wanted);
    if (group == null) {
      if (requests.size() == MAX_LOCKS_PER_LOCK) {
        dropOlderHalf(requests);
      }
      group = new ArrayList<>(1);
      requests.put(wanted, group);
    }
    return group;
  }

  private void dropOlderHalf(Map<LockNode, List<Dependency>> requests) {
    Iterator<LockNode> locks = requests.keySet().iterator();
    for (int i = 0; i < MAX_LOCKS_PER_LOCK / 2; i++) {
      dropped += locks.next().isDeadEnd() ? 0 : 1;
      locks.remove();
    }
  }

  private List<Cycle> newCycles(Dependency dependency, @Nullable Work work) {
    List<Cycle> news = new ArrayList<>(0);
    for (Cycle cycle : search.through(dependency)) {
      // Each test gets its own report, so that each of them can fail.
      long signature =
          cycle.signature(perInstance) + (work == null ? 0 : System.identityHashCode(work.test()));
      Boolean wasProved = reported.get(signature);
      if ((wasProved != null && (wasProved || predictor == null)) || !cycle.chooseUnordered()) {
        continue;
      }
      if (predictor != null) {
        cycle.searchWitness(predictor);
      }
      if (wasProved == null || cycle.isProved()) {
        reported.put(signature, cycle.isProved());
        news.add(cycle);
      }
    }
    return news;
  }

  /** Returns how many different requests were made while other locks were held. */
  public long dependencies() {
    return dependencies;
  }

  /** Returns how many edges were dropped or left out to bound the cost. */
  public long droppedEdges() {
    long sum = dropped;
    for (long count : requestsBySites) {
      if (count > UNSAMPLED_REQUESTS) {
        long kept = (count / SAMPLING_PERIOD) - (UNSAMPLED_REQUESTS / SAMPLING_PERIOD);
        sum += count - UNSAMPLED_REQUESTS - kept;
      }
    }
    return sum;
  }

  /** Returns how many searches for cycles of three or more threads were cut short. */
  public long incompleteSearches() {
    return search.incomplete;
  }
}
