package dev.redflag.instrument.roles;

import dev.redflag.happensbefore.RuleSet;
import dev.redflag.text.Glob;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** What an annotation, a type or a method's name can mean. {@code roles.txt} lists the names. */
public enum RoleFact {
  THREAD_SAFE,
  IMMUTABLE,
  SINGLETON,
  SINGLETON_IN_QUARKUS,
  /** A container keeps the method's result as a singleton. */
  PRODUCER,
  /** Each owner has its own instance, which is shared only if that owner is. */
  NARROW_SCOPE,
  /** A container injects a proxy, which gives each request its own instance. */
  PROXIED_SCOPE,
  HANDLER,
  /** A container calls the method for events, in any number of threads. */
  LISTENER,
  ASYNCHRONOUS,
  SERIAL_TASK,
  CALLBACK,
  WRITE_LOCK,
  READ_LOCK,
  NO_LOCK,
  GUARDED,
  FRAMEWORK,
  SHARED_TYPE,
  HANDLER_METHOD,
  CALLBACK_METHOD,
  SERIAL_METHOD,
  START_EVENT,
  /** A type whose {@link #REGISTRATION} methods make their argument a singleton. */
  REGISTRY,
  REGISTRATION,
  /** One event thread runs the components, models and listeners of a user interface. */
  EVENT_THREAD_TYPE,
  /** One thread at a time uses it. It locks by tradition, or so that others can close it. */
  ONE_THREAD_TYPE,
  /** The platform calls the method before or after all other use. */
  CALLED_ALONE,
  /** A type whose {@link #SUBMISSION} methods run their argument in another thread. */
  TASK_RUNNER,
  SINGLE_THREAD_RUNNER,
  SUBMISSION,
  /** A library's method that keeps a callback, and calls it in its own thread. */
  HANDLER_REGISTRATION,
  /** The simple name of an annotation of classes whose objects are stored as rows. */
  ENTITY,
  MAPPER,
  ROW_LOCK,
  LOGGER,
  INITIALIZING,
  STARTING,
  ENDING,
  SETTING,
  SWITCHING,
  REGISTERING,
  LISTING;

  private record Row(Set<String> names, List<String> patterns) {}

  private static final Map<RoleFact, Row> ROWS = new EnumMap<>(RoleFact.class);
  private static final Set<RoleFact> OF_ANNOTATIONS = EnumSet.noneOf(RoleFact.class);

  static {
    for (String line :
        RuleSet.resource("/dev/redflag/instrument/roles/roles.txt").split("\n", -1)) {
      if (!line.isBlank() && !line.startsWith("#")) {
        addRow(line.strip().split(" ", -1));
      }
    }
  }

  private static void addRow(String[] words) {
    RoleFact fact = valueOf(words[0].replace("@", ""));
    if (words[0].startsWith("@")) {
      OF_ANNOTATIONS.add(fact);
    }
    ROWS.putIfAbsent(fact, new Row(new HashSet<>(), new ArrayList<>()));
    for (int i = 1; i < words.length; i++) {
      (words[i].contains("*") ? fact.row().patterns : fact.row().names).add(words[i]);
    }
  }

  private Row row() {
    return Objects.requireNonNull(ROWS.get(this));
  }

  /** Returns true if the table lists a whole name for this fact. */
  public boolean lists(String name) {
    Row row = row();
    for (String pattern : row.patterns) {
      if (Glob.matches(pattern, name)) {
        return true;
      }
    }
    return row.names.contains(name);
  }

  /** Returns true if the table lists a method's name, or its first word, for this fact. */
  public boolean listsVerbOf(String name) {
    int end = 0;
    while (end < name.length() && Character.isLowerCase(name.charAt(end))) {
      end++;
    }
    return lists(name) || lists(name.substring(0, end));
  }

  /** Returns what an annotation means, given its binary name and the enum values in it. */
  static Set<RoleFact> ofAnnotation(String type, List<String> values) {
    List<String> names = new ArrayList<>();
    values.forEach(value -> names.add(type + '(' + value + ')'));
    names.add(type);
    Set<RoleFact> facts = EnumSet.noneOf(RoleFact.class);
    for (int i = 0; i < names.size() && facts.isEmpty(); i++) {
      for (RoleFact fact : OF_ANNOTATIONS) {
        if (fact.row().names.contains(names.get(i))) {
          facts.add(fact);
        }
      }
    }
    if (facts.isEmpty()) {
      String simple = type.substring(Math.max(type.lastIndexOf('.'), type.lastIndexOf('$')) + 1);
      OF_ANNOTATIONS.stream().filter(fact -> fact.lists(simple)).forEach(facts::add);
    }
    return facts;
  }
}
