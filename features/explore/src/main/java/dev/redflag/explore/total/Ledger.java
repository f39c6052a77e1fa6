package dev.redflag.explore.total;

import dev.redflag.analysis.explore.ExploredTest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a run has spent, and what is known about its tests from this run and the earlier ones.
 *
 * <p>A test must be given its share before the later tests are known, so the previous run stands in
 * for them. Each test gets a first share. If not all can, those that have waited longest do. What
 * remains is divided among the tests that still showed new orders when their search ended.
 */
final class Ledger {
  private static final long FIRST_SHARE_MILLIS = 500;

  /** The first schedule in a new worker also loads the test's classes. */
  private static final long WARM_UP_MILLIS = 1_000;

  /** The number of runs for which a test that does not appear is still expected. */
  private static final int MAX_ABSENCE = 2;

  /** Without earlier runs, the first test gets this fraction of the time that may be risked. */
  private static final int FIRST_DIVISOR = 4;

  /**
   * What is known about a test that uses a second thread.
   *
   * @param seen the last run that has reached it
   * @param explored the last run that has explored it, or 0
   * @param costMillis the time that it needs for its first share, or to finish
   * @param hungry whether it could have used more time
   */
  record Entry(int seen, int explored, long costMillis, boolean hungry) {}

  private record Reservation(String test, long millis, long usedMillis) {}

  /** Not final, because Gson assigns it, and JDK 26 warns about such writes of final fields. */
  private Map<String, Entry> tests = new HashMap<>();

  /** The time that is set aside for the searches that are running, in any JVM. Gson assigns it. */
  private List<Reservation> running = new ArrayList<>();

  private int run = 1;
  private long spentMillis;

  /** Turns the ledger of the previous run into that of a new one. */
  void beginNextRun() {
    run++;
    spentMillis = 0;
    running.clear();
    tests.values().removeIf(entry -> run - entry.seen() > MAX_ABSENCE);
  }

  /**
   * Returns the share of a test that this run has reached.
   *
   * @param marked whether the test asks for exploration itself, so that it yields to no other
   * @param warm whether a worker is already running for it
   * @param random a number from 0 to 1
   */
  Share shareOf(String test, long totalMillis, boolean marked, boolean warm, double random) {
    long left = totalMillis - spentMillis - running.stream().mapToLong(Reservation::millis).sum();
    Entry known = tests.get(test);
    Entry mine = known == null ? new Entry(run, 0, averageCost(), true) : known;
    tests.put(test, new Entry(run, mine.explored(), mine.costMillis(), mine.hungry()));
    List<Entry> later = tests.values().stream().filter(entry -> entry.seen() < run).toList();
    long reserved = costOf(later.stream().filter(entry -> entry.explored() < mine.explored()));
    // Nothing is known about what follows a new test, so the last quarter is spread randomly.
    boolean yields =
        known == null
            ? 4 * left < random * totalMillis
            : (reserved > 0 && reserved + mine.costMillis() > left);
    if (left < FIRST_SHARE_MILLIS || (yields && !marked)) {
      return new Share(0, Math.max(0, left));
    }
    long spare = left - mine.costMillis() - costOf(later.stream());
    long extra =
        known == null
            ? Math.min(spare, left - totalMillis / 2) / (FIRST_DIVISOR + tests.size() - 1)
            : spare / (1 + later.stream().filter(Entry::hungry).count());
    long first = FIRST_SHARE_MILLIS + (warm ? 0 : WARM_UP_MILLIS);
    // A failure at the end of the search must still be confirmed.
    long search = Math.min(left, first + Math.max(0, Math.min(extra, left * 3 / 4 - first)));
    running.add(
        new Reservation(test, search + Math.max(0, mine.costMillis() - FIRST_SHARE_MILLIS), 0));
    return new Share(search, left);
  }

  /**
   * Notes how long a running exploration has taken, and returns the time that all have used. A slow
   * worker can exceed its reservation.
   */
  long charge(String test, long millis) {
    running.replaceAll(
        held ->
            held.test().equals(test)
                ? new Reservation(test, Math.max(held.millis(), millis), millis)
                : held);
    return spentMillis + running.stream().mapToLong(Reservation::usedMillis).sum();
  }

  /** Records a test's exploration, which took this long with its JVMs and confirmations. */
  void record(String test, ExploredTest result, long millis) {
    spentMillis += millis;
    running.stream()
        .filter(held -> held.test().equals(test))
        .findFirst()
        .ifPresent(running::remove);
    boolean hungry = result.stopped() == ExploredTest.Stopped.TIME;
    long beyondFirstShare = Math.max(0, result.millis() - FIRST_SHARE_MILLIS);
    // A test that the deadline has cut off keeps its place in the queue.
    if (result.isExplored() || !result.isOutOfTime()) {
      tests.put(test, new Entry(run, run, millis - (hungry ? beyondFirstShare : 0), hungry));
    }
  }

  private long averageCost() {
    return (long)
        tests.values().stream()
            .mapToLong(Entry::costMillis)
            .average()
            .orElse(FIRST_SHARE_MILLIS + WARM_UP_MILLIS);
  }

  private static long costOf(Stream<Entry> entries) {
    return entries.mapToLong(Entry::costMillis).sum();
  }
}
