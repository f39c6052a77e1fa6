package dev.redflag.agent.mode.twins.roots;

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
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the races between the twins of one test until both have left the test method. Then the
 * objects are at rest, and those races that have a root become findings. Callers have the hooks
 * off.
 */
public final class HeldRaces {
  /**
   * For each pair of sites, the objects that get their own stack traces. Later ones use the last.
   */
  private static final int CAPTURED_OBJECTS = 16;

  private static final int MAX_OBJECTS = 200_000;
  private static final int MAX_SEARCHED_OBJECTS = 1_000_000;

  private record Pair(LocationKind kind, String variable, int site, int earlierSite) {}

  private static final class Occurrences {
    /** The key is null for a static field. */
    final IdentityHashMap<@Nullable Object, RaceSink.Captured> byObject = new IdentityHashMap<>(2);

    RaceSink.Captured last;
    long count;

    Occurrences(RaceSink.Captured first) {
      last = first;
    }
  }

  private record Rooted(Pair pair, RaceRecord race, SharedPath path, long count) {}

  private final CodeRoles roles;
  private final Supplier<Roots> roots;
  private final FormerContainers containers;
  private final BiConsumer<String, Drop> dropped;

  /** Guarded by this object, like the other mutable state. */
  private final Map<Pair, Occurrences> held = new LinkedHashMap<>();

  /** The variables that the test has changed as settings. No path may pass them. */
  private final Set<String> settings = new HashSet<>();

  private int objects;
  private boolean judged;

  /** Creates an empty collection, given the receiver of each variable that is dropped. */
  public HeldRaces(CodeRoles roles, Supplier<Roots> roots, BiConsumer<String, Drop> dropped) {
    this.roots = roots;
    this.containers = new FormerContainers(roles, roots);
    this.roles = roles;
    this.dropped = dropped;
  }

  /** Keeps or drops the race that the current thread has just found. */
  public void add(RaceScreen.Candidate race) {
    keep(race);
    if (race.kind() == LocationKind.OBJECT && race.holder() != null) {
      containers.note(race.holder());
    }
  }

  private synchronized void keep(RaceScreen.Candidate race) {
    Drop drop = dropAtOnce(race);
    if (drop != null) {
      dropped.accept(race.variable(), drop);
      return;
    }
    Pair pair = new Pair(race.kind(), race.variable(), race.site(), race.earlierSite());
    Occurrences known = held.get(pair);
    if (known == null) { // A frame of computeIfAbsent would be part of the captured stack trace.
      known = new Occurrences(race.capture().get());
      held.put(pair, known);
    }
    known.count++;
    if (known.byObject.containsKey(race.holder())) {
      return;
    } else if (known.byObject.size() >= CAPTURED_OBJECTS && objects >= MAX_OBJECTS) {
      dropped.accept(race.variable(), Drop.LIMIT);
      return;
    }
    if (known.count > 1 && known.byObject.size() < CAPTURED_OBJECTS) {
      known.last = race.capture().get();
    }
    known.byObject.put(race.holder(), known.last);
    objects++;
  }

  private @Nullable Drop dropAtOnce(RaceScreen.Candidate race) {
    if (judged) {
      return Drop.OUTSIDE_TEST;
    } else if (race.kind() == LocationKind.STATIC) {
      return roles.isMain(race.variable().substring(0, race.variable().lastIndexOf('.')))
          ? null
          : Drop.NOT_MAIN;
    }
    return race.holder() == null ? Drop.UNKNOWN_OBJECT : null;
  }

  /**
   * Reports the races that have a root, and drops the others. Only the first call has an effect.
   */
  public void judge(TestCase test) {
    synchronized (this) {
      boolean isDone = judged || held.isEmpty();
      // Now no other thread changes the races. It must not wait, because it may hold any lock.
      judged = true;
      if (isDone) {
        return;
      }
    }
    RootSearch search = new RootSearch(roles, roots.get(), MAX_SEARCHED_OBJECTS);
    List<Rooted> rooted = new ArrayList<>();
    held.forEach((pair, occurrences) -> rooted.addAll(rootsOf(pair, occurrences, search)));
    held.clear();
    Set<String> reported = new HashSet<>();
    for (Rooted one : rooted) {
      boolean passesSetting =
          one.path.fields().stream()
              .anyMatch(field -> settings.contains(field) && !field.equals(one.pair.variable));
      if (passesSetting) {
        dropped.accept(one.pair.variable, Drop.SETTING);
      } else {
        boolean isFirstOfVariable = reported.add(one.path.root() + one.pair.variable);
        Races.admit(
            one.race.betweenTwins(test, one.path),
            one.pair.site,
            one.pair.earlierSite,
            one.count,
            isFirstOfVariable);
      }
    }
  }

  /** Returns one race for each root that leads to an object on which two sites have raced. */
  private Collection<Rooted> rootsOf(Pair pair, Occurrences occurrences, RootSearch search) {
    Map<String, Rooted> byRoot = new TreeMap<>();
    IdentityHashMap<RaceSink.Captured, RaceRecord> described = new IdentityHashMap<>();
    occurrences.byObject.forEach(
        (object, captured) -> {
          RootSearch.Step step = object == null ? null : find(object, search);
          if (object != null && step == null) {
            dropped.accept(pair.variable, search.isExhausted() ? Drop.LIMIT : Drop.NO_PATH);
            return;
          }
          SharedPath path = pathOf(pair, step);
          if (!byRoot.containsKey(path.root())) {
            RaceRecord race = described.computeIfAbsent(captured, RaceSink.Captured::describe);
            Drop drop = dropByOrigin(race, path, step);
            if (drop == null) {
              byRoot.put(path.root(), new Rooted(pair, race, path, occurrences.count));
            } else {
              dropped.accept(pair.variable, drop);
            }
          }
        });
    return byRoot.values();
  }

  private RootSearch.@Nullable Step find(Object object, RootSearch search) {
    RootSearch.Step step = search.find(object);
    return step == null ? search.find(containers.of(object)) : step;
  }

  /** A static field, and a field of a shared instance, is its own root. */
  private static SharedPath pathOf(Pair pair, RootSearch.@Nullable Step step) {
    if (step == null) {
      return new SharedPath(List.of(pair.variable), true);
    }
    SharedPath path = step.path();
    if (!path.fields().isEmpty()) {
      return path;
    }
    return new SharedPath(
        List.of(
            pair.kind == LocationKind.FIELD
                ? pair.variable
                : step.first().getClass().getName() + ".this"),
        false);
  }

  private @Nullable Drop dropByOrigin(
      RaceRecord race, SharedPath path, RootSearch.@Nullable Step step) {
    List<AccessOrigin> both =
        List.of(AccessOrigin.of(race.current(), roles), AccessOrigin.of(race.earlier(), roles));
    boolean configures = both.stream().anyMatch(access -> access.configures(path, roles));
    if (configures) {
      settings.add(race.variable());
    }
    if (!both.stream().allMatch(AccessOrigin::passesMain)) {
      return Drop.OUTSIDE_MAIN;
    } else if (configures) {
      return Drop.SETTING;
    }
    for (AccessOrigin access : both) {
      StackTraceElement entry = access.entry();
      if (step != null && !path.isStatic() && entry != null && step.passes(entry.getClassName())) {
        return Drop.FIXTURE;
      }
    }
    return null;
  }
}
