package dev.redflag.agent.options;

import dev.redflag.text.Quotes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The values of a run's options, parsed and checked as their rows say.
 *
 * @param values the given values and the defaults
 * @param given the options that were set
 * @param modes the modes that these options select
 */
@NullMarked
public record OptionValues(Map<Option, Object> values, Set<Option> given, Set<Mode> modes) {
  static OptionValues parse(Map<Option, String> texts) throws OptionException {
    String detector = (String) parseAlone(Option.DETECTOR, texts);
    Set<Mode> modes =
        Mode.of(
            detector,
            parseAlone(Option.MODE, texts).equals("fast"),
            texts.containsKey(Option.PAIRS));
    Set<Option> given = EnumSet.noneOf(Option.class);
    given.addAll(texts.keySet());
    for (Option option : given) {
      // A misspelt value comes before a wrong mode, and a wrong mode before a missing file.
      boolean isOff = !option.type().isPath() && parseAlone(option, texts).equals(false);
      if (!isOff || !option.type().isFlag()) {
        checkModes(option, modes, detector);
      }
    }
    Map<Option, Object> values = new EnumMap<>(Option.class);
    for (Option option : Option.values()) {
      String text = texts.getOrDefault(option, option.defaultIn(modes));
      if (text != null) {
        values.put(option, option.type().parse(option.key(), text));
      }
    }
    return new OptionValues(values, given, modes);
  }

  /** Parses an option that is given, or whose default is the same in every mode. */
  private static Object parseAlone(Option option, Map<Option, String> texts)
      throws OptionException {
    return option.type().parse(option.key(), texts.getOrDefault(option, option.byDefault()));
  }

  private static void checkModes(Option option, Set<Mode> modes, String detector)
      throws OptionException {
    Set<Mode> required = option.requiredModes();
    if (required.isEmpty() || !Collections.disjoint(required, modes)) {
      return;
    }
    for (Mode mode : modes) {
      if (option.isIdleIn(mode)) {
        return;
      }
    }
    String mode =
        modes.contains(Mode.FAST)
            ? " in fast mode"
            : (modes.contains(Mode.DEFAULT_DETECTOR) && !modes.contains(Mode.EXACT))
                ? " with option 'pairs'"
                : "";
    throw new OptionException(
        "option '"
            + option.key()
            + "' requires "
            + Mode.describe(required)
            + ", but the detector is '"
            + detector
            + "'"
            + mode);
  }

  /** Returns true if the option was set, even to its default. */
  public boolean has(Option option) {
    return given.contains(option);
  }

  public boolean isIn(Mode mode) {
    return modes.contains(mode);
  }

  /** Returns the value of a flag or a switch, which is off without a value. */
  public boolean isOn(Option option) {
    return (Boolean) values.getOrDefault(option, false);
  }

  /** Returns a whole number or a duration in milliseconds, or 0 without a value. */
  public long number(Option option) {
    return (Long) values.getOrDefault(option, 0L);
  }

  /** Returns a whole number of at most nine digits, or 0 without a value. */
  public int count(Option option) {
    return Math.toIntExact(number(option));
  }

  /** Returns a name, a choice, the name of an output file, or patterns between colons. */
  public @Nullable String text(Option option) {
    return (String) values.get(option);
  }

  /** Returns the patterns between colons, or an empty text. */
  public String joinedPatterns(Option option) {
    return (String) values.getOrDefault(option, "");
  }

  public List<String> patterns(Option option) {
    return Quotes.split(joinedPatterns(option), ":");
  }

  public @Nullable Path path(Option option) {
    return (Path) values.get(option);
  }

  /** Returns a list of paths, sites or pairs, which is empty without a value. */
  public <T> List<T> list(Option option, Class<T> type) {
    List<T> items = new ArrayList<>();
    for (Object item : (List<?>) values.getOrDefault(option, List.of())) {
      items.add(type.cast(item));
    }
    return List.copyOf(items);
  }

  /** Returns the value of an option that has a default. */
  public <T> T get(Option option, Class<T> type) {
    return type.cast(Objects.requireNonNull(values.get(option)));
  }

  /** Returns the given seed, or a random one. */
  long seed() {
    return has(Option.SEED) ? number(Option.SEED) : System.nanoTime();
  }
}
