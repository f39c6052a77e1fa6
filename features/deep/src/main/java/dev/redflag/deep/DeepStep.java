package dev.redflag.deep;

import dev.redflag.agent.options.Option;
import dev.redflag.agent.tests.TestObserver.Turn;
import dev.redflag.detectors.DetectorCatalog;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The steps that repeat tests, in their order. The ordinary run and the scan precede them. */
enum DeepStep {
  REHEARSALS("rehearsals", 3, Option.ROWS, 6, "no repeatable test uses a database"),
  TWINS("twins", 4, Option.TWINS, 2, "no test of JUnit or TestNG is repeatable"),

  /** The second pass of twins, which also shares the classes that hold a concurrent collection. */
  SHARING("twins with shared classes", 4, Option.TWINS, 1, null),
  EXPLORATION(
      "exploration",
      5,
      Option.EXPLORE,
      1,
      "no repeatable test runs your code in two threads at once"),

  /** The tests as they are, which only a baseline needs. */
  RERUNS("reruns", 0, Option.REPETITION, 1, null);

  static final int COUNT = 5;

  static final List<DeepStep> OF_DEEP = List.of(REHEARSALS, TWINS, SHARING, EXPLORATION);

  /** The steps that can share a JVM, in their order there. A guessed sharing may leave damage. */
  static final List<DeepStep> PASSES = List.of(REHEARSALS, TWINS, RERUNS, SHARING);

  /** The steps that an option runs alone. */
  static final List<DeepStep> SELECTABLE = List.of(REHEARSALS, TWINS, EXPLORATION);

  final String noun;
  final int number;

  /** The flag that runs this step alone. */
  final Option option;

  /** The step's part of the time, if all steps have more to do than fits. */
  final int weight;

  /** Why the step is left out if it has no test; null if that needs no explanation. */
  final @Nullable String whyIdle;

  DeepStep(String noun, int number, Option option, int weight, @Nullable String whyIdle) {
    this.noun = noun;
    this.number = number;
    this.option = option;
    this.weight = weight;
    this.whyIdle = whyIdle;
  }

  Turn turn() {
    return switch (this) {
      case REHEARSALS -> Turn.REHEARSALS;
      case TWINS, SHARING -> Turn.TWINS;
      case EXPLORATION -> Turn.EITHER;
      case RERUNS -> Turn.NEITHER;
    };
  }

  boolean runsTwins() {
    return option == Option.TWINS;
  }

  /**
   * Returns the options of this step, given those of the ordinary run. A step alone checks what the
   * user has asked for, and deep chooses for itself.
   */
  Map<Option, String> optionsFrom(Map<Option, String> ordinary, boolean isDeep) {
    Map<Option, String> options = new EnumMap<>(ordinary);
    options.keySet().removeAll(List.of(Option.REPEAT, Option.EXPLORE_MAIN, Option.TOTAL));
    options.put(option, "true");
    options.put(Option.REPETITION, "true");
    options.put(Option.FAIL_TESTS, "false");
    if (this != EXPLORATION) {
      options.put(Option.NOT_EXPLORED, "*"); // The ordinary run has explored the marked tests.
      options.remove(Option.IN_PLACE);
    }
    if (isDeep && this == REHEARSALS) {
      options.put(Option.ONLY_PROJECT, "true"); // Twins check the dependencies.
    } else if (isDeep && this != RERUNS) {
      options.remove(Option.ONLY_PROJECT);
    }
    if (isDeep
        && runsTwins()
        && options
            .getOrDefault(Option.DETECTOR, DetectorCatalog.DEFAULT)
            .equals(DetectorCatalog.DEFAULT)) {
      options.putIfAbsent(Option.DEADLOCKS, "true");
      options.putIfAbsent(Option.ATOMICITY, "true");
    }
    return options;
  }
}
