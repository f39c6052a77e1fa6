package dev.redflag.pairs.heap;

import dev.redflag.pairs.code.ClassCode;
import dev.redflag.pairs.code.ClassTable;
import dev.redflag.pairs.code.StateCalls;
import dev.redflag.pairs.flow.TypeFlow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Answers questions about the types of containers, which are arrays and non-thread-safe JDK
 * objects. Types are internal names, such as {@code java/util/List} or {@code [I}.
 */
@NullMarked
final class ContainerTypes {
  static final String OBJECT = "java/lang/Object";

  private static final Set<String> ARRAY_SUPERTYPES =
      Set.of(OBJECT, "java/lang/Cloneable", "java/io/Serializable");

  private final ClassTable table;
  private final TypeFlow flow;

  /** The variable of each JDK class that has a state or shows one. */
  private final Map<String, String> stateVariables;

  /** The supertypes of each known container class, of the JDK or of the program. */
  private final List<Set<String>> classes = new ArrayList<>();

  private final Map<String, Set<String>> variablesByType = new HashMap<>();

  ContainerTypes(ClassTable table, TypeFlow flow, StateCalls states) {
    this.table = table;
    this.flow = flow;
    this.stateVariables = states.variablesByClass();
    stateVariables.keySet().forEach(name -> classes.add(table.supertypes(name)));
    flow.programTypes().stream()
        .filter(supertypes -> supertypes.stream().anyMatch(stateVariables::containsKey))
        .forEach(classes::add);
  }

  /** Whether a variable of this type may refer to a container. */
  boolean mayHold(String type) {
    return mayBeArray(type) || !variablesOf(type).isEmpty();
  }

  static boolean mayBeArray(String type) {
    return type.startsWith("[") || ARRAY_SUPERTYPES.contains(type);
  }

  /** Whether all instances of a class have a state of their own. */
  boolean hasOwnState(String className) {
    return table.supertypes(className).stream().anyMatch(StateCalls::isOwner);
  }

  /** Returns the variables of the states that an object of a type may have or show. */
  Set<String> variablesOf(String type) {
    return type.startsWith("[")
        ? Set.of()
        : variablesByType.computeIfAbsent(type, this::findVariables);
  }

  private Set<String> findVariables(String type) {
    Set<String> related = new HashSet<>(table.supertypes(type));
    classes.stream().filter(supertypes -> supertypes.contains(type)).forEach(related::addAll);
    Set<String> variables = new HashSet<>();
    for (String name : related) {
      String variable = stateVariables.get(name);
      if (variable != null) {
        variables.add(variable);
      }
    }
    return variables;
  }

  boolean isSubtype(String type, String supertype) {
    if (type.equals(supertype)) {
      return true;
    }
    if (!type.startsWith("[")) {
      return table.supertypes(type).contains(supertype);
    }
    String element = elementOf(type);
    String superElement = elementOf(supertype);
    return ARRAY_SUPERTYPES.contains(supertype)
        || (element != null && superElement != null && isSubtype(element, superElement));
  }

  /** Whether a cast from one type to the other can succeed, whatever classes exist. */
  boolean mayCast(String from, String to) {
    if (isSubtype(from, to) || isSubtype(to, from)) {
      return true;
    }
    if (from.startsWith("[") || to.startsWith("[")) {
      String one = elementOf(from);
      String other = elementOf(to);
      return one != null && other != null && mayCast(one, other);
    }
    return !isClass(from) || !isClass(to);
  }

  /** Whether a container that unanalyzed code creates may have both types. */
  boolean overlap(String one, String other) {
    if (isSubtype(one, other) || isSubtype(other, one)) {
      return true;
    }
    if (!mayCast(one, other)) {
      return false;
    }
    if (!one.startsWith("[")) {
      return classes.stream().anyMatch(types -> types.contains(one) && types.contains(other));
    }
    String first = one.replaceAll("^\\[+L|;$", "");
    String second = other.replaceAll("^\\[+L|;$", "");
    return (!isProgram(first) && !isProgram(second)) || flow.mayBeBoth(first, second);
  }

  boolean isProgram(String className) {
    ClassCode code = table.get(className);
    return code != null && code.isProgram();
  }

  private boolean isClass(String name) {
    ClassCode code = table.get(name);
    return code != null && !code.isInterface();
  }

  /** Returns the element type of an array of references, or null for any other type. */
  static @Nullable String elementOf(String type) {
    if (type.startsWith("[L")) {
      return type.substring(2, type.length() - 1);
    }
    return type.startsWith("[[") ? type.substring(1) : null;
  }
}
