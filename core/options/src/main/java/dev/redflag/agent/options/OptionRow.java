package dev.redflag.agent.options;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The cells of one row of the {@link Option} table, and the methods that fill them. */
@NullMarked
final class OptionRow {
  final Option.Group group;
  final ValueType type;
  final String sentence;
  final Set<Frontend> frontends = EnumSet.of(Frontend.AGENT);
  final List<Frontend> everyday = new ArrayList<>();
  final Set<Mode> required = new LinkedHashSet<>();
  final List<Mode> idle = new ArrayList<>();

  /** The defaults of certain front ends and modes. */
  final Map<Enum<?>, String> specialDefaults = new HashMap<>();

  @Nullable String defaultValue;
  @Nullable String defaultText;

  private OptionRow(Option.Group group, ValueType type, String sentence) {
    this.group = group;
    this.type = type;
    this.sentence = sentence;
  }

  /** Starts the row of an option that the agent, the plugins, {@code run} and {@code deep} take. */
  static OptionRow of(Option.Group group, ValueType type, String sentence) {
    return new OptionRow(group, type, sentence)
        .alsoIn(Frontend.PLUGIN, Frontend.RUN, Frontend.DEEP);
  }

  /** Starts the row of an option that Redflag passes to its own JVMs. */
  static OptionRow internal(ValueType type, String sentence) {
    return new OptionRow(Option.Group.OTHER, type, sentence);
  }

  OptionRow byDefault(String value) {
    defaultValue = value;
    return this;
  }

  OptionRow byDefault(Frontend frontend, String value) {
    specialDefaults.put(frontend, value);
    return this;
  }

  OptionRow byDefault(Mode mode, String value) {
    specialDefaults.put(mode, value);
    return this;
  }

  /** Describes a default that is more than one value. */
  OptionRow defaultText(String text) {
    defaultText = text;
    return this;
  }

  OptionRow alsoIn(Frontend... more) {
    Collections.addAll(frontends, more);
    return this;
  }

  OptionRow notIn(Frontend... fewer) {
    frontends.removeAll(List.of(fewer));
    return this;
  }

  /** Puts the option into the short help of these commands. */
  OptionRow everydayIn(Frontend... commands) {
    Collections.addAll(everyday, commands);
    return this;
  }

  /** Makes the option an error in a run that has none of these modes. */
  OptionRow requires(Mode... anyOf) {
    Collections.addAll(required, anyOf);
    return this;
  }

  /** Accepts the option in these modes, where the summary says that it had no effect. */
  OptionRow idleIn(Mode... modes) {
    Collections.addAll(idle, modes);
    return this;
  }
}
