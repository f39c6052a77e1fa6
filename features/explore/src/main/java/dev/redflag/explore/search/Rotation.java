package dev.redflag.explore.search;

import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.model.Dice;
import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.model.Points;
import dev.redflag.explore.runtime.schedule.Roster;
import dev.redflag.explore.runtime.schedule.Trace;
import dev.redflag.explore.runtime.strategy.PartialOrderSampling;
import dev.redflag.explore.runtime.strategy.Postponing;
import dev.redflag.explore.runtime.strategy.Postponing.Place;
import dev.redflag.explore.runtime.strategy.PriorityChanges;
import dev.redflag.explore.runtime.strategy.PriorityStrategy;
import dev.redflag.runtime.mode.replay.Operation;
import dev.redflag.runtime.mode.replay.Rules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Alternates the strategies and the granularity, and aims them with what earlier schedules showed.
 */
final class Rotation {
  private static final int MAX_DEPTH = 3;

  /** The number of threads at one place from which holding just one of them rarely helps. */
  private static final int CROWD = 6;

  /** The number of schedules in which each strategy has one turn per granularity. */
  private static final int ROUND = 8;

  /**
   * One schedule in this many has spurious wake-ups. It shares no factor with the other periods.
   */
  private static final int SPURIOUS_PERIOD = 7;

  /**
   * The first schedule that may have a trailing thread. The simpler holds find most bugs sooner.
   */
  private static final int FIRST_TRAILER = 4 * ROUND;

  /** The kind of one schedule. */
  record Choice(Rules.Granularity granularity, PriorityStrategy strategy) {}

  private final Dice dice;
  private final Aims fine = new Aims();
  private final Aims coarse = new Aims();
  private final Aims deep = new Aims();

  /** Whether threads use concurrent objects inside a framework, where only deep schedules stop. */
  private boolean needsDeep;

  private int count;

  Rotation(long seed, Lessons lessons) {
    this.dice = new Dice(seed + Dice.mix(lessons.schedules()));
    this.count = lessons.schedules();
    fine.learn(lessons.fine());
    coarse.learn(lessons.coarse());
  }

  /** Deals its items in random order, and each once before any is dealt again. */
  private final class Deck<T> {
    private final List<T> items = new ArrayList<>();

    /** The most occurrences of each item in one schedule. */
    private final Map<T, Integer> counts = new HashMap<>();

    private int dealt;

    void addAll(Map<T, Integer> ofSchedule) {
      ofSchedule.forEach(
          (item, occurrences) -> {
            if (!counts.containsKey(item)) {
              items.add(item);
            }
            counts.merge(item, occurrences, Math::max);
          });
    }

    T deal() {
      dealt %= items.size();
      Collections.swap(items, dealt, dealt + dice.nextInt(items.size() - dealt));
      return items.get(dealt++);
    }

    /** Returns how many occurrences of an item to pass over: none in half of the cases. */
    int occurrence(T item) {
      return dice.nextInt(2) == 0 ? 0 : dice.nextInt(counts.getOrDefault(item, 1));
    }
  }

  /** The places and threads to hold in the schedules of one granularity. */
  private final class Aims {
    private final Deck<Place> places = new Deck<>();
    private final Deck<String> threads = new Deck<>();

    /** The places that many threads reach, with the most arrivals of one thread. */
    private final Deck<Place> crowds = new Deck<>();

    private int crowdsHeld;
    private int decisions = 1;

    /** Returns true if the next hold should be that of a crowd. Each crowd is held once early. */
    boolean prefersCrowd() {
      return crowdsHeld < crowds.items.size() || (!crowds.items.isEmpty() && dice.nextInt(3) == 0);
    }

    PriorityStrategy holdCrowd(long seed) {
      Place place = crowds.deal();
      crowdsHeld++;
      return Postponing.ofCrowd(seed, place, crowds.occurrence(place));
    }

    PriorityStrategy holdPlace(long seed) {
      if (places.items.isEmpty()) {
        return new PartialOrderSampling(seed);
      }
      Place place = places.deal();
      return Postponing.ofPlace(seed, place, places.occurrence(place));
    }

    PriorityStrategy holdThread(long seed) {
      if (threads.items.isEmpty()) {
        return new PartialOrderSampling(seed);
      }
      String thread = threads.deal();
      int step = threads.occurrence(thread);
      return (count >= FIRST_TRAILER && dice.nextInt(2) == 0)
          ? Postponing.trailing(seed, thread, step)
          : Postponing.ofThread(seed, thread, step);
    }

    PriorityStrategy changePriorities(long seed) {
      return new PriorityChanges(seed, 1 + dice.nextInt(MAX_DEPTH), decisions);
    }

    Lessons.Profile profile() {
      Map<String, Integer> arrivals = new LinkedHashMap<>();
      for (Place place : places.items) {
        arrivals.put(
            place.point().text + '\n' + place.caller().text, places.counts.getOrDefault(place, 1));
      }
      return new Lessons.Profile(decisions, arrivals, new TreeMap<>(threads.counts));
    }

    void learn(Lessons.Profile profile) {
      decisions = profile.decisions();
      profile.places().forEach((name, arrivals) -> places.addAll(Map.of(placeOf(name), arrivals)));
      threads.addAll(profile.threads());
    }

    void learn(Trace trace) {
      decisions = Math.max(decisions, trace.decisions());
      Map<Place, Integer> arrivals = new LinkedHashMap<>();
      Map<String, Integer> lengths = new LinkedHashMap<>();
      Set<Place> shared = new HashSet<>();
      Map<Place, Map<String, Integer>> visitors = new LinkedHashMap<>();
      for (int i = 0; i < trace.steps().size(); i++) {
        Decision step = trace.steps().get(i);
        lengths.merge(step.thread(), 1, Integer::sum);
        if (step.operation() != Operation.START && step.operation() != Operation.END) {
          Place place = new Place(step.point(), step.call());
          arrivals.merge(place, 1, Integer::sum);
          if (step.isDecisive()) {
            visitors
                .computeIfAbsent(place, key -> new HashMap<>())
                .merge(step.thread(), 1, Integer::sum);
          }
          // Holding the first thread changes nothing while no other one can run.
          if (trace.isDecision(i) || !step.thread().equals(Roster.ROOT)) {
            shared.add(place);
          }
        }
      }
      arrivals.keySet().retainAll(shared);
      places.addAll(arrivals);
      threads.addAll(lengths);
      visitors.forEach(
          (place, byThread) -> {
            if (byThread.size() >= CROWD) {
              crowds.addAll(Map.of(place, Collections.max(byThread.values())));
            }
          });
    }
  }

  private static Place placeOf(String name) {
    int end = name.indexOf('\n');
    return new Place(pointOf(name.substring(0, end)), pointOf(name.substring(end + 1)));
  }

  private static Point pointOf(String text) {
    return text.equals(Point.NONE.text) ? Point.NONE : Points.of(text);
  }

  Lessons.Profile profile(Rules.Granularity granularity) {
    return aimsOf(granularity).profile();
  }

  private Aims aimsOf(Rules.Granularity granularity) {
    return switch (granularity) {
      case COARSE -> coarse;
      case DEEP -> deep;
      case FINE, VERSION_1 -> fine;
    };
  }

  /** Returns the kind of the next schedule. Every second one is coarse. */
  Choice next(long seed, boolean spurious) {
    boolean isCoarse = count % 2 == 0;
    Rules.Granularity finer =
        (needsDeep && count / ROUND % 2 == 1) ? Rules.Granularity.DEEP : Rules.Granularity.FINE;
    Rules.Granularity granularity = isCoarse ? Rules.Granularity.COARSE : finer;
    Aims aims = aimsOf(granularity);
    int turn = count / 2 % 4;
    PriorityStrategy strategy;
    if (turn % 2 == 1 && aims.prefersCrowd()) {
      strategy = aims.holdCrowd(seed);
    } else if (turn == 1 || (turn == 3 && isCoarse)) {
      strategy = aims.holdPlace(seed);
    } else if (turn == 3 || (turn == 2 && isCoarse && dice.nextInt(2) == 0)) {
      strategy = aims.holdThread(seed);
    } else {
      strategy = turn == 2 ? aims.changePriorities(seed) : new PartialOrderSampling(seed);
    }
    if (++count % SPURIOUS_PERIOD == 0 && spurious) {
      strategy.allowSpuriousWakeUps();
    }
    return new Choice(granularity, strategy);
  }

  void learn(Rules.Granularity granularity, Trace trace) {
    needsDeep |= trace.hasUntriedOrders();
    aimsOf(granularity).learn(trace);
  }
}
