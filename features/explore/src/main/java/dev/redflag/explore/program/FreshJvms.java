package dev.redflag.explore.program;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.ExploredTest.Stopped;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.explore.search.Lessons;
import dev.redflag.explore.search.Limits;
import dev.redflag.explore.search.SearchListener;
import dev.redflag.explore.search.SearchResult;
import dev.redflag.explore.search.Suspect;
import dev.redflag.explore.worker.Investigation;
import dev.redflag.explore.worker.OtherJvm;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Searches the schedules of a program that leaves state in the JDK, such as a registered MBean.
 * Each schedule runs in a worker JVM of its own, which passes its {@link Lessons} on to the next.
 */
final class FreshJvms {
  /** The number of schedules if the user has set no limit, because each takes a second or more. */
  private static final int SCHEDULES = 40;

  private static final Reason REASON = Reason.of("each schedule needed a new JVM");

  private final Investigation.Workers workers;
  private final SearchListener listener;
  private final long start = System.nanoTime();
  private final Map<String, Failure> settled = new LinkedHashMap<>();
  private final Map<String, String> raceSchedules = new HashMap<>();
  private long uncontrolled;
  private @Nullable String outside;

  FreshJvms(Investigation.Workers workers, SearchListener listener) {
    this.workers = workers;
    this.listener = listener;
  }

  /**
   * Starts a search again from its first schedule.
   *
   * @param first the result of the search in this JVM
   */
  SearchResult search(Limits limits, SearchResult first) throws IOException {
    raceSchedules.putAll(first.raceSchedules());
    boolean limited = limits.exact() || limits.millis() > 0;
    int schedules = limited ? limits.schedules() : Math.min(limits.schedules(), SCHEDULES);
    boolean hasPassed = first.test().schedules() > 1;
    ExploredTest before =
        hasPassed
            ? new ExploredTest(first.test().test(), 1, 1, 0, 0, Stopped.TIME, null, null, null)
            : null;
    for (Lessons lessons = Lessons.NONE; ; ) {
      long left = limits.millis() == 0 ? 0 : Math.max(1, limits.millis() - millis(first));
      SearchResult result;
      try (OtherJvm worker = workers.start()) {
        result = worker.searchProgram(limits.inFreshJvm(schedules, left, lessons));
      }
      Suspect suspect = result.suspect();
      if (lessons.schedules() == 0 && suspect != null && hasPassed) {
        String message = suspect.schedules().get(0).failure().message();
        return SearchResult.notExplored(
            first.test().test(),
            Reason.of("it cannot be repeated, even in a new JVM (" + message + ")"));
      }
      SearchResult total = add(before, result, millis(first));
      before = total.test();
      lessons = result.lessons();
      listener.onProgress(total);
      boolean late = limits.millis() > 0 && millis(first) >= limits.millis();
      if (lessons == null || late || listener.isCancelled()) {
        return total;
      }
    }
  }

  private long millis(SearchResult first) {
    return first.test().millis() + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
  }

  /** A worker counts all schedules so far, unless it has ended without finishing its own. */
  private SearchResult add(@Nullable ExploredTest before, SearchResult result, long millis) {
    ExploredTest last = result.test();
    if (before != null && !last.isExplored()) {
      last = before.stoppedBy(Stopped.TIME, last.reason());
    }
    result.settled().forEach(failure -> settled.putIfAbsent(failure.id(), failure));
    raceSchedules.putAll(result.raceSchedules());
    uncontrolled += result.test().uncontrolled();
    outside = outside == null ? last.outside() : outside;
    ExploredTest test =
        new ExploredTest(
            last.test(),
            last.schedules(),
            last.distinct(),
            uncontrolled,
            millis,
            last.stopped(),
            last.reason() == null ? REASON : last.reason(),
            outside,
            null);
    return new SearchResult(
        test,
        List.copyOf(settled.values()),
        result.suspect(),
        Map.copyOf(raceSchedules),
        false,
        true,
        false,
        null);
  }
}
