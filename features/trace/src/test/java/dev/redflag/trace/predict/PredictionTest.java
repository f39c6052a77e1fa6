package dev.redflag.trace.predict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.predict.runtime.deadlock.LockGraph;
import dev.redflag.predict.runtime.detector.PredictingDetector;
import dev.redflag.predict.runtime.detector.ScheduleTracker;
import dev.redflag.predict.runtime.race.AccessKind;
import dev.redflag.predict.runtime.race.Edge;
import dev.redflag.predict.runtime.race.HardOrder;
import dev.redflag.predict.runtime.race.LockHistory;
import dev.redflag.predict.runtime.race.PastAccess;
import dev.redflag.predict.runtime.race.Prediction;
import dev.redflag.predict.runtime.race.Predictor;
import dev.redflag.predict.runtime.race.SiteTable;
import dev.redflag.predict.runtime.race.Timeline;
import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.race.EvidenceRecord.Claim;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.trace.RecordedTraces;
import dev.redflag.trace.event.Event;
import dev.redflag.trace.event.Trace;
import dev.redflag.trace.replay.Replay;
import dev.redflag.trace.replay.Warning;
import dev.redflag.trace.std.StdReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The predictions against an exhaustive search, the textbook examples and the published counts. */
@Tag("full")
@Tag("gate")
class PredictionTest {
  private static final int TRACES = 10_000;
  private static final int UNBOUNDED = 1 << 20;

  @Test
  void predictionsEqualAnExhaustiveSearch() throws IOException {
    int hiddenRaces = 0;
    int deadlocks = 0;
    int racyTraces = 0;
    int racyInSpans = 0;
    for (int seed = 0; seed < TRACES; seed++) {
      String text = randomTrace(new Random(seed));
      Trace trace = StdReader.read(text);
      ReorderingSearch search = new ReorderingSearch(trace);
      assertThat(syncPreserving(trace, UNBOUNDED)).as(text).isEqualTo(search.racyEvents);
      assertThat(search.racyEvents).as(text).containsAll(syncPreserving(trace, 1 + (seed % 3)));
      assertThat(search.racyEvents).as(text).containsAll(clocks("shb", trace));
      Set<Integer> inSpans = syncPreserving(trace, 12, false);
      assertThat(search.racyEvents).as(text).containsAll(inSpans);
      racyTraces += search.racyEvents.isEmpty() ? 0 : 1;
      racyInSpans += inSpans.isEmpty() ? 0 : 1;

      List<Warning> races = new ArrayList<>();
      List<RaceRecord> cycles = new ArrayList<>();
      trace
          .events()
          .forEach(new SchedulePrediction(trace.names(), true, races::add, cycles::add)::accept);
      races.removeIf(race -> race.witness().isEmpty());
      assertThat(search.races)
          .as(text)
          .containsAll(races.stream().map(r -> List.of(r.event(), r.earlierSite())).toList());
      assertThat(sitesOfProved(cycles)).as(text).isEqualTo(search.deadlocks);
      hiddenRaces += races.size();
      deadlocks += search.deadlocks.size();
    }
    assertThat(hiddenRaces).isGreaterThan(500);
    assertThat(deadlocks).isGreaterThan(200);
    assertThat(racyInSpans).isGreaterThan(racyTraces * 99 / 100);
  }

  @ParameterizedTest
  @CsvSource({
    "A:wx A:+l A:-l B:+l B:-l B:wx,           '', 6, 6",
    "A:wx A:+l A:wy A:-l B:+l B:ry B:-l B:wx, '', '', ''",
    "A:wx A:wy B:ry B:wx,                     3, 3 4, 3",
    "A:wx A:+l A:wy A:-l B:+l B:wy B:-l B:wx, '', '', 8",
    "A:+l A:wx A:-l B:+l B:-l B:wx,           '', 6, ''"
  })
  void theExamplesDistinguishTheAlgorithms(String events, String shb, String wcp, String syncp)
      throws IOException {
    Map<Character, String> operations = Map.of('w', "w", 'r', "r", '+', "acq", '-', "rel");
    Trace trace =
        StdReader.read(
            Stream.of(events.split(" "))
                .map(
                    e ->
                        e.charAt(0)
                            + "|"
                            + operations.get(e.charAt(2))
                            + "("
                            + e.charAt(3)
                            + ")|0\n")
                .collect(Collectors.joining()));
    assertThat(numbered(clocks("shb", trace))).isEqualTo(shb);
    assertThat(numbered(clocks("wcp", trace))).isEqualTo(wcp);
    assertThat(numbered(syncPreserving(trace, UNBOUNDED))).isEqualTo(syncp);
  }

  /** The counts are racy events and racy lines, as RAPID reports them. */
  @ParameterizedTest
  @CsvSource({
    "Account, 3/2, 20/8, 3/2",
    "Bensalem, 0/0, 0/0, 0/0",
    "Bensalem_dlf, 5/5, 10/10, 7/7",
    "Dbcp1, 0/0, 0/0, 0/0",
    "Dbcp2, 0/0, 0/0, 0/0",
    "Deadlock, 1/1, 2/2, 1/1",
    "DiningPhil, 0/0, 0/0, 0/0",
    "StringBuffer, 0/0, 0/0, 0/0",
    "Transfer, 0/0, 0/0, 0/0"
  })
  void racesOfRecordedTraces(String name, String shb, String wcp, String syncp) {
    Trace trace = RecordedTraces.trace(name);
    assertThat(counts(trace, clocks("shb", trace))).isEqualTo(shb);
    assertThat(counts(trace, clocks("wcp", trace))).isEqualTo(wcp);
    assertThat(counts(trace, syncPreserving(trace, UNBOUNDED))).isEqualTo(syncp);
  }

  @ParameterizedTest
  @CsvSource({
    "Deadlock, 1, 0, 0",
    "Bensalem, 2, 1, 1",
    "Transfer, 1, 0, 0",
    "StringBuffer, 1, 1, 2",
    "DiningPhil, 1, 1, 1",
    "Account, 3, 0, 0",
    "Dbcp1, 1, 1, 2",
    "Dbcp2, 1, 0, 0"
  })
  void deadlocksOfRecordedTraces(String name, int possible, int proved, int provedByLines) {
    Trace trace = RecordedTraces.trace(name);
    SiteTable sites = SchedulePrediction.sitesOf(trace.names());
    Predictor predictor = new Predictor(UNBOUNDED, UNBOUNDED, true, sites);
    List<RaceRecord> cycles = new ArrayList<>();
    ScheduleTracker tracker =
        new ScheduleTracker(
            sites,
            predictor,
            new LockGraph(sites, predictor, true),
            false,
            (cycle, repeat) -> cycles.add(cycle));
    Replay.run(new PredictingDetector(tracker, false, true), trace);

    assertThat(cycles.stream().map(PredictionTest::pattern).distinct()).hasSize(possible);
    assertThat(
            cycles.stream()
                .filter(PredictionTest::isProved)
                .map(PredictionTest::pattern)
                .distinct())
        .hasSize(proved);
    assertThat(sitesOfProved(cycles)).hasSize(provedByLines);
  }

  private static Set<String> pattern(RaceRecord cycle) {
    return Stream.of(cycle.evidence().steps())
        .map(step -> step.thread() + step.role() + step.subject())
        .collect(Collectors.toSet());
  }

  private static boolean isProved(RaceRecord cycle) {
    return cycle.evidence().claim() == Claim.PREDICTED_DEADLOCK;
  }

  private static Set<Set<String>> sitesOfProved(List<RaceRecord> cycles) {
    return cycles.stream()
        .filter(PredictionTest::isProved)
        .map(cycle -> cycle.evidence().steps())
        .map(
            steps ->
                IntStream.range(0, steps.length / 2)
                    .mapToObj(
                        i ->
                            steps[2 * i].stack()[0].getFileName()
                                + ">"
                                + steps[(2 * i) + 1].stack()[0].getFileName())
                    .collect(Collectors.toSet()))
        .collect(Collectors.toSet());
  }

  private static String numbered(Set<Integer> positions) {
    return positions.stream().map(i -> Integer.toString(i + 1)).collect(Collectors.joining(" "));
  }

  private static String counts(Trace trace, Set<Integer> positions) {
    return positions.size()
        + "/"
        + positions.stream().map(i -> trace.events().get(i).site()).distinct().count();
  }

  private static Set<Integer> clocks(String name, Trace trace) {
    Set<Integer> racy = new TreeSet<>();
    trace
        .events()
        .forEach(ClockAnalysis.create(name, trace.names(), race -> racy.add(race.event()))::accept);
    return racy;
  }

  /** Returns the accesses for which the predictor has a witness, with histories of a given size. */
  private static Set<Integer> syncPreserving(Trace trace, int history) {
    return syncPreserving(trace, history, true);
  }

  private static Set<Integer> syncPreserving(Trace trace, int history, boolean exact) {
    Predictor predictor = new Predictor(history, history + 1, exact, number -> null);
    HardOrder.Ids ids = new HardOrder.Ids();
    List<Timeline> threads =
        IntStream.range(0, trace.names().threads())
            .mapToObj(i -> new Timeline(new HardOrder(ids), "T" + i))
            .toList();
    Map<Integer, LockHistory> locks = new HashMap<>();
    Map<Integer, PastAccess> variables = new HashMap<>();
    Set<Integer> racy = new TreeSet<>();
    for (int i = 0; i < trace.events().size(); i++) {
      Event event = trace.events().get(i);
      Timeline thread = threads.get(event.thread());
      Edge edge = new Edge();
      if (event instanceof Event.Access access) {
        PastAccess before = variables.get(access.object());
        AccessKind kind = access.write() ? AccessKind.WRITE : AccessKind.READ;
        if (before != null && before.covers(thread, 1, kind)) {
          continue;
        }
        Prediction found = predictor.findRace(thread, before, kind, access.site(), null);
        long word = Epoch.at(1, access.site());
        variables.put(
            access.object(), predictor.record(thread, before, !kind.write, kind, word, null));
        if (found != null && found.witness().length > 0) {
          racy.add(i);
        }
      } else if (event instanceof Event.Acquire acquire) {
        predictor.acquire(
            thread,
            locks.computeIfAbsent(acquire.sync(), absent -> new LockHistory(new SyncObject())),
            false,
            0);
      } else if (event instanceof Event.Release release) {
        predictor.release(thread, locks.get(release.sync()), false);
      } else if (event instanceof Event.Fork fork) {
        predictor.send(thread, edge);
        predictor.receive(threads.get(fork.child()), edge);
      } else if (event instanceof Event.Join join) {
        predictor.send(threads.get(join.ended()), edge);
        predictor.receive(thread, edge);
      }
    }
    return racy;
  }

  /**
   * Returns a trace in STD format. Threads run in bursts, so that locks often order their accesses.
   */
  private static String randomTrace(Random random) {
    int threads = 2 + random.nextInt(2);
    int locks = 1 + random.nextInt(3);
    int accessShare = 15 + random.nextInt(45);
    boolean sharedSites = random.nextBoolean();
    int started = random.nextBoolean() ? 1 : threads;
    Set<Integer> joined = new HashSet<>();
    Map<Integer, Integer> owners = new HashMap<>();
    StringBuilder text = new StringBuilder();
    int thread = 0;
    for (int line = 0; line < 36; line++) {
      boolean holds = owners.containsValue(thread);
      thread = random.nextInt(holds ? 12 : 2) == 0 ? random.nextInt(started) : thread;
      int lock = random.nextInt(locks);
      int other = random.nextInt(started);
      int choice = random.nextInt(100);
      String operation;
      if (joined.contains(thread)) {
        continue;
      } else if (choice < accessShare) {
        operation = (random.nextBoolean() ? "r" : "w") + "(V" + random.nextInt(3) + ")";
      } else if (choice > 70 && started < threads) {
        operation = "fork(T" + started++ + ")";
      } else if (choice == 99
          && other != thread
          && !owners.containsValue(other)
          && joined.add(other)) {
        operation = "join(T" + other + ")";
      } else if (owners.putIfAbsent(lock, thread) == null) {
        operation = "acq(L" + lock + ")";
      } else if (owners.remove(lock, thread)) {
        operation = "rel(L" + lock + ")";
      } else {
        continue;
      }
      int site = sharedSites ? Math.floorMod((thread + operation).hashCode(), 100_000) : line;
      text.append("T" + thread + "|" + operation + "|" + site + "\n");
    }
    return text.toString();
  }
}
