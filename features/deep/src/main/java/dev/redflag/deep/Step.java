package dev.redflag.deep;

import dev.redflag.agent.options.Option;
import dev.redflag.deep.agent.MethodMarks;
import java.util.Locale;

/** The steps that repeat tests, in their order. The ordinary run and the scan precede them. */
enum Step {
  REHEARSALS(Option.ROWS, "no repeatable test uses a database"),
  TWINS(Option.TWINS, "no test can be repeated"),
  EXPLORATION(Option.EXPLORE, "no repeatable test uses a second thread");

  private static final int EARLIER_STEPS = 2;
  static final int COUNT = EARLIER_STEPS + values().length;

  /** The flag that runs this step alone. */
  final Option option;

  /** Why the step is left out if it has no test. */
  final String whyIdle;

  Step(Option option, String whyIdle) {
    this.option = option;
    this.whyIdle = whyIdle;
  }

  /** Returns true if this step can find something with a class of tests. */
  boolean fits(TestClass type) {
    return switch (this) {
      case REHEARSALS -> type.marks.contains(MethodMarks.DATABASE);
      case TWINS -> true;
      case EXPLORATION -> type.isConcurrent;
    };
  }

  String noun() {
    return name().toLowerCase(Locale.ROOT);
  }

  @SuppressWarnings("EnumOrdinal") // The order of the constants is that of the steps.
  int number() {
    return EARLIER_STEPS + ordinal() + 1;
  }
}
