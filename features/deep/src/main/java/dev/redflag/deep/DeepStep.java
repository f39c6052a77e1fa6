package dev.redflag.deep;

import dev.redflag.agent.options.Option;
import dev.redflag.detectors.DetectorCatalog;
import java.util.EnumMap;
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
      "no repeatable test runs your code in two threads at once");

  static final int COUNT = 5;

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

  boolean runsTwins() {
    return option == Option.TWINS;
  }

  /** Returns the options of this step, given those of the ordinary run. */
  Map<Option, String> optionsFrom(Map<Option, String> ordinary) {
    Map<Option, String> options = new EnumMap<>(ordinary);
    options.put(option, "true");
    options.put(Option.FAIL_TESTS, "false");
    if (this != EXPLORATION) {
      options.put(Option.NOT_EXPLORED, "*"); // The ordinary run has explored the marked tests.
    }
    if (this == REHEARSALS) {
      options.put(
          Option.ONLY_PROJECT, "true"); // The ordinary run and twins check the dependencies.
    }
    if (runsTwins()
        && options
            .getOrDefault(Option.DETECTOR, DetectorCatalog.DEFAULT)
            .equals(DetectorCatalog.DEFAULT)) {
      options.putIfAbsent(Option.DEADLOCKS, "true");
      options.putIfAbsent(Option.ATOMICITY, "true");
    }
    return options;
  }
}
