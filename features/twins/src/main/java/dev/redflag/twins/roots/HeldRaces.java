package dev.redflag.twins.roots;

import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.LocationKind;
import dev.redflag.runtime.race.RaceScreen;
import dev.redflag.runtime.race.RaceSink;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.race.SharedPath;
import dev.redflag.runtime.thread.TestCase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the races between the twins of one test until both have left the test method. Then the
 * objects are at rest, and the {@link DecisionTable} rules on each race. Callers have the hooks
 * off.
 */
public final class HeldRaces {
  /**
   * For each pair of sites, the objects that get their own stack traces. Later ones use the last.
   */
  private static final int CAPTURED_OBJECTS = 16;

  private static final int MAX_OBJECTS = 200_000;
  private static final int MAX_SEARCHED_OBJECTS = 1_000_000;

  private record Pair(
      LocationKind kind, String variable, int site, int earlierSite, Parties parties) {}

  private static final class Occurrences {
    /** The key is null for a static field. */
    final IdentityHashMap<@Nullable Object, RaceSink.Captured> byObject = new IdentityHashMap<>(2);

    RaceSink.Captured last;
    long count;

    Occurrences(RaceSink.Captured first) {
      last = first;
    }
  }

  private record Ruled(Pair pair, LocatedRace race, Ruling ruling, long count) {}

  private final MainCode code;
  private final Supplier<Roots> roots;
  private final EarlyPaths earlyPaths;
  private final BiConsumer<String, Ruling> dropped;

  /** Guarded by this object, like the other mutable state. */
  private final Map<Pair, Occurrences> held = new LinkedHashMap<>();

  private int objects;
  private boolean judged;
  private volatile boolean hasReported;

  /** Creates an empty collection, given the receiver of each variable that is dropped. */
  public HeldRaces(MainCode code, Supplier<Roots> roots, BiConsumer<String, Ruling> dropped) {
    this.roots = roots;
    this.earlyPaths = new EarlyPaths(code, roots);
    this.code = code;
    this.dropped = dropped;
  }

  /**
   * Keeps or drops the race that the current thread has just found. Returns false if it is to be
   * reported at once, as in an ordinary run.
   */
  public boolean tryAdd(RaceScreen.Candidate race, Parties parties) {
    Ruling drop = keep(race, parties);
    if (drop != null && parties == Parties.ONE_TWIN) {
      return false;
    } else if (drop != null) {
      dropped.accept(race.variable(), drop);
    } else if (race.holder() != null && code.roles.isMain(race.accessor())) {
      earlyPaths.note(race.holder(), race.site());
    }
    return true;
  }

  /** Returns null if the race is kept, and otherwise why it is not. */
  private synchronized @Nullable Ruling keep(RaceScreen.Candidate race, Parties parties) {
    Ruling drop = dropAtOnce(race);
    if (drop != null) {
      return drop;
    }
    Pair pair = new Pair(race.kind(), race.variable(), race.site(), race.earlierSite(), parties);
    Occurrences known = held.get(pair);
    if (known == null) { // A frame of computeIfAbsent would be part of the captured stack trace.
      known = new Occurrences(race.capture().get());
      held.put(pair, known);
    }
    known.count++;
    if (known.byObject.containsKey(race.holder())) {
      return null;
    } else if (known.byObject.size() >= CAPTURED_OBJECTS && objects >= MAX_OBJECTS) {
      return Ruling.LIMIT;
    }
    if (known.count > 1 && known.byObject.size() < CAPTURED_OBJECTS) {
      known.last = race.capture().get();
    }
    known.byObject.put(race.holder(), known.last);
    objects++;
    return null;
  }

  private @Nullable Ruling dropAtOnce(RaceScreen.Candidate race) {
    if (judged) {
      return Ruling.OUTSIDE_TEST;
    } else if (race.kind() == LocationKind.STATIC) {
      return LocatedRace.isOfMain(race.variable(), code.roles) ? null : Ruling.NOT_MAIN;
    }
    return race.holder() == null ? Ruling.UNKNOWN_OBJECT : null;
  }

  /** Reports or drops each race. Only the first call has an effect. */
  public void judge(TestCase test) {
    synchronized (this) {
      boolean isDone = judged || held.isEmpty();
      // Now no other thread changes the races. It must not wait, because it may hold any lock.
      judged = true;
      if (isDone) {
        return;
      }
    }
    RootSearch search = new RootSearch(code, roots.get(), MAX_SEARCHED_OBJECTS);
    Map<Pair, List<LocatedRace>> located = new LinkedHashMap<>();
    held.forEach((pair, occurrences) -> located.put(pair, locate(pair, occurrences, search)));
    RaceFacts facts = new RaceFacts(code, located.values().stream().flatMap(List::stream).toList());
    Map<List<Object>, Ruled> kept = new LinkedHashMap<>();
    held.forEach(
        (pair, occurrences) -> {
          for (LocatedRace race : located.getOrDefault(pair, List.of())) {
            Ruling ruling = DecisionTable.decide(facts.of(race));
            if (ruling.outcome == Ruling.Outcome.DROPPED) {
              dropped.accept(pair.variable, ruling);
            } else {
              kept.putIfAbsent(
                  List.of(pair, ruling, race.path() == null ? "" : race.path().root()),
                  new Ruled(pair, race, ruling, occurrences.count));
            }
          }
        });
    held.clear();
    hasReported = !kept.isEmpty();
    report(test, kept.values());
  }

  /** Returns true if the judgement has kept a race. */
  public boolean hasReported() {
    return hasReported;
  }

  /** Describing a race is expensive, so those that only the twins share are dropped here. */
  private List<LocatedRace> locate(Pair pair, Occurrences occurrences, RootSearch search) {
    List<LocatedRace> races = new ArrayList<>();
    IdentityHashMap<RaceSink.Captured, Set<List<String>>> paths = new IdentityHashMap<>();
    occurrences.byObject.forEach(
        (object, captured) -> {
          RootSearch.Step step = object == null ? null : find(object, search);
          boolean hasRoot = object == null || step != null;
          if (!hasRoot && search.isExhausted() && pair.parties != Parties.ONE_TWIN) {
            dropped.accept(pair.variable, Ruling.LIMIT);
          } else if (!hasRoot && pair.parties == Parties.BOTH_TWINS) {
            dropped.accept(pair.variable, Ruling.NO_PATH);
          } else if (paths
              .computeIfAbsent(captured, key -> new HashSet<>())
              .add(step == null ? List.of() : step.fields())) {
            races.add(LocatedRace.of(captured.describe(), pair.parties, step, code.roles));
          }
        });
    return races;
  }

  private RootSearch.@Nullable Step find(Object object, RootSearch search) {
    RootSearch.Step step = search.find(object);
    return step == null ? earlyPaths.of(object) : step;
  }

  private static void report(TestCase test, Collection<Ruled> kept) {
    Set<String> wholeObjects =
        LocatedRace.rootsOfUnsafeObjects(
            kept.stream().filter(one -> one.ruling == Ruling.SHARED).map(Ruled::race).toList());
    Set<List<Object>> reported = new HashSet<>();
    for (Ruled one : kept) {
      RaceRecord record = one.race.record();
      SharedPath path = one.race.path();
      if (path != null && wholeObjects.contains(path.root())) {
        path = new SharedPath(path.fields(), path.isStatic(), path.root());
      }
      if (one.ruling != Ruling.ORDINARY) {
        record =
            record.betweenTwins(
                test,
                path,
                one.ruling == Ruling.SHARED
                    ? record.doubt()
                    : "The application may not have this race, because "
                        + one.ruling.reason()
                        + ".");
      }
      boolean isFirstOfVariable =
          reported.add(List.of(one.ruling, one.pair.variable, path == null ? "" : path.root()));
      Races.admit(record, one.pair.site, one.pair.earlierSite, one.count, isFirstOfVariable);
    }
  }
}
