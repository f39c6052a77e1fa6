package dev.redflag.agent.options;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Reads the options of a JVM from all the places that may give one. In falling precedence: the
 * session of {@code redflag run}, the agent's argument, a system property, the environment, a file.
 */
public final class OptionReader {
  /** Name of the options file in a session's folder. */
  public static final String SESSION_FILE = "options.properties";

  private final Map<Option, String> texts = new EnumMap<>(Option.class);

  private OptionReader() {}

  /**
   * The options of a JVM, as texts that are not checked yet.
   *
   * @param argument the agent's argument, {@code a=b,c=d}; may be null
   * @param property the system properties
   * @param variable the environment
   */
  public static Map<Option, String> read(
      String argument, Function<String, String> property, Function<String, String> variable)
      throws OptionException {
    OptionReader reader = new OptionReader();
    Map<Option, String> given = parse(argument);
    String session =
        given.computeIfPresent(Option.LAUNCH, (option, value) -> AgentFlag.unescape(value));
    if (session != null) {
      reader.addSession(Path.of(session, SESSION_FILE));
    }
    return reader.read(given, property, variable);
  }

  /**
   * The options of {@code redflag run}, as texts that are not checked yet.
   *
   * @param given those of its command line
   * @param variable the environment
   */
  public static Map<Option, String> read(
      Map<Option, String> given, Function<String, String> variable) throws OptionException {
    return new OptionReader().read(given, name -> null, variable);
  }

  private Map<Option, String> read(
      Map<Option, String> given,
      Function<String, String> property,
      Function<String, String> variable)
      throws OptionException {
    add(given);
    for (Option option : Option.values()) {
      if (!option.isInternal()) {
        add(option, property.apply(option.property()));
        add(option, variable.apply(option.variable()));
      }
    }
    String config = texts.get(Option.CONFIG);
    if (config != null) {
      addFile(Path.of(config));
    }
    return texts;
  }

  /** Reads the options that {@link #writeSession} wrote into a directory. */
  public static Map<Option, String> readSession(Path folder) throws OptionException {
    OptionReader reader = new OptionReader();
    reader.addSession(folder.resolve(SESSION_FILE));
    return reader.texts;
  }

  /** Writes the options of a session for the JVMs that it starts. */
  public static void writeSession(Map<Option, String> options, Path folder) throws IOException {
    Properties properties = new Properties();
    for (Map.Entry<Option, String> entry : options.entrySet()) {
      if (entry.getKey().isTakenBy(Frontend.AGENT)
          && entry.getKey() != Option.CONFIG
          && entry.getKey() != Option.LAUNCH) {
        properties.setProperty(entry.getKey().agentKey(), entry.getValue());
      }
    }
    try (Writer out = Files.newBufferedWriter(folder.resolve(SESSION_FILE))) {
      properties.store(out, null);
    }
  }

  /** Splits an agent argument. */
  static Map<Option, String> parse(String argument) throws OptionException {
    Map<Option, String> given = new EnumMap<>(Option.class);
    if (argument == null || argument.isEmpty()) {
      return given;
    }
    for (String part : parts(argument)) {
      int equals = part.indexOf('=');
      String name = equals < 0 ? part : part.substring(0, equals);
      Option option = agentOption(name, "the agent's argument");
      if (!option.isTakenBy(Frontend.AGENT)) {
        throw new OptionException(
            "option '" + name + "' is only available with 'redflag run', not as an agent option");
      }
      if (equals < 0 && !option.type().isFlag()) {
        throw new OptionException(
            "option '" + name + "' needs a value: " + name + "=" + option.type().placeholder());
      }
      String value = equals < 0 ? "true" : part.substring(equals + 1);
      String before = given.get(option);
      given.put(option, before == null ? value : both(option, name, before, value));
    }
    return given;
  }

  /** The value of an option that is given twice. */
  private static String both(Option option, String name, String before, String value)
      throws OptionException {
    String separator = option.type().separator();
    if (separator == null) {
      throw new OptionException("option '" + name + "' is given twice; give it once");
    }
    return before + separator + value;
  }

  /** Splits at commas, except for those before a further site or class pattern of a value. */
  private static List<String> parts(String argument) {
    List<String> parts = new ArrayList<>();
    for (String part : argument.split(",")) {
      int last = parts.size() - 1;
      if (last >= 0 && continues(parts.get(last), part)) {
        parts.set(last, parts.get(last) + "," + part);
      } else {
        parts.add(part);
      }
    }
    return parts;
  }

  private static boolean continues(String previous, String part) {
    if (part.indexOf('=') >= 0) {
      return false;
    }
    Option option = OptionNames.find(previous.substring(0, Math.max(0, previous.indexOf('='))));
    boolean afterPattern = option != null && option.type().isPatterns();
    return part.contains("(") || (afterPattern && (part.contains(".") || part.contains("*")));
  }

  /** Adds the options that {@link #writeSession} wrote. */
  private void addSession(Path file) throws OptionException {
    Properties properties = new Properties();
    try (Reader in = Files.newBufferedReader(file)) {
      properties.load(in);
    } catch (IOException | IllegalArgumentException e) {
      throw new OptionException("cannot read the options file '" + file + "'; check its path");
    }
    for (String name : new TreeSet<>(properties.stringPropertyNames())) {
      add(agentOption(name, "'" + file + "'"), properties.getProperty(name).trim());
    }
  }

  /** Adds a user's file. Repeated lists accumulate; of other repeated options the last counts. */
  private void addFile(Path file) throws OptionException {
    Map<Option, OptionsFile.Entry> last = new EnumMap<>(Option.class);
    Map<Option, StringJoiner> lists = new EnumMap<>(Option.class);
    for (OptionsFile.Entry entry : OptionsFile.read(file)) {
      Option option = entry.option();
      if (texts.containsKey(option)) {
        continue;
      }
      String separator = option.type().separator();
      if (separator == null) {
        last.put(option, entry);
      } else {
        lists.putIfAbsent(option, new StringJoiner(separator));
        lists.get(option).add(checked(entry));
      }
    }
    for (OptionsFile.Entry entry : last.values()) {
      add(entry.option(), checked(entry));
    }
    for (Map.Entry<Option, StringJoiner> list : lists.entrySet()) {
      add(list.getKey(), list.getValue().toString());
    }
  }

  private static String checked(OptionsFile.Entry entry) throws OptionException {
    String value = entry.option().type().normalize(entry.value());
    try {
      entry.option().type().parse(entry.option().key(), value);
      return value;
    } catch (OptionException e) {
      throw new OptionException(entry.line().place() + ": " + e.getMessage());
    }
  }

  private static Option agentOption(String name, String place) throws OptionException {
    Option option = OptionNames.find(name);
    if (option == null) {
      throw new OptionException(OptionNames.unknown(name) + " in " + place);
    }
    return option;
  }

  private void add(Map<Option, String> given) {
    for (Map.Entry<Option, String> entry : given.entrySet()) {
      add(entry.getKey(), entry.getValue());
    }
  }

  /** Takes a value unless one of higher precedence is there. */
  private void add(Option option, String text) {
    if (text != null) {
      texts.putIfAbsent(option, option.type().normalize(text));
    }
  }
}
