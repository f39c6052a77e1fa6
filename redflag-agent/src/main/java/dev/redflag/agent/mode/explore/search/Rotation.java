package dev.redflag.agent.mode.explore.search;

import dev.redflag.runtime.mode.explore.model.Dice;
import dev.redflag.runtime.mode.explore.model.Operation;
import dev.redflag.runtime.mode.explore.model.Point;
import dev.redflag.runtime.mode.explore.model.Step;
import dev.redflag.runtime.mode.explore.schedule.Trace;
import dev.redflag.runtime.mode.explore.strategy.PartialOrderSampling;
import dev.redflag.runtime.mode.explore.strategy.Postponing;
import dev.redflag.runtime.mode.explore.strategy.PriorityChanges;
import dev.redflag.runtime.mode.explore.strategy.PriorityStrategy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Alternates the strategies, and aims them with what earlier schedules have shown. */
final class Rotation {
  private static final int MAX_DEPTH = 3;

  private final Dice dice;
  private final Set<Point> seen = new HashSet<>();
  private final Deck<Point> points = new Deck<>();
  private final Deck<String> threads = new Deck<>();

  /** The most steps that each thread has taken in one schedule. */
  private final Map<String, Integer> lengths = new HashMap<>();

  private int decisions = 1;
  private int count;

  Rotation(long seed) {
    this.dice = new Dice(seed);
  }

  /** Deals its items in random order, and each once before any is dealt again. */
  private final class Deck<T> {
    private final List<T> items = new ArrayList<>();
    private int dealt;

    T deal() {
      dealt %= items.size();
      Collections.swap(items, dealt, dealt + dice.nextInt(items.size() - dealt));
      return items.get(dealt++);
    }
  }

  PriorityStrategy next(long seed) {
    int turn = count++ % 4;
    if (turn == 1 && !points.items.isEmpty()) {
      return Postponing.ofPoint(seed, points.deal());
    } else if (turn == 2) {
      return new PriorityChanges(seed, 1 + dice.nextInt(MAX_DEPTH), decisions);
    } else if (turn == 3 && !threads.items.isEmpty()) {
      String thread = threads.deal();
      int step = dice.nextInt(2) == 0 ? 0 : dice.nextInt(lengths.getOrDefault(thread, 1));
      return Postponing.ofThread(seed, thread, step);
    }
    return new PartialOrderSampling(seed);
  }

  void learn(Trace trace) {
    decisions = Math.max(decisions, trace.decisions());
    Map<String, Integer> steps = new LinkedHashMap<>();
    for (Step step : trace.steps()) {
      steps.merge(step.thread(), 1, Integer::sum);
      boolean atPoint = step.operation() != Operation.START && step.operation() != Operation.END;
      if (atPoint && seen.add(step.point())) {
        points.items.add(step.point());
      }
    }
    steps.forEach(
        (thread, length) -> {
          if (!lengths.containsKey(thread)) {
            threads.items.add(thread);
          }
          lengths.merge(thread, length, Math::max);
        });
  }
}
