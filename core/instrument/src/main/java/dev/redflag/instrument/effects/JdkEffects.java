package dev.redflag.instrument.effects;

import dev.redflag.happensbefore.JdkFact;
import dev.redflag.happensbefore.MethodPattern;
import dev.redflag.happensbefore.RuleSet;
import dev.redflag.happensbefore.StateArgument;
import dev.redflag.runtime.jdk.objects.StateAccess;
import dev.redflag.runtime.jdk.objects.StateClass;
import dev.redflag.runtime.jdk.objects.StateKind;
import dev.redflag.runtime.jdk.objects.StatePart;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/** Looks up what a call does to a JDK object that is not thread-safe. All names are internal. */
public final class JdkEffects {
  /** What a call does to an object. */
  public enum Effect {
    NONE,
    READ,
    WRITE
  }

  /** The abstract classes whose factories return a class of the table. */
  private static final Map<String, String> IMPLEMENTATIONS =
      Map.of(
          "java/text/DateFormat", "java/text/SimpleDateFormat",
          "java/text/NumberFormat", "java/text/DecimalFormat",
          "java/util/GregorianCalendar", "java/util/Calendar",
          "java/util/EnumSet", "java/util/RegularEnumSet");

  private static final Map<String, StateClass> ROWS = new HashMap<>();
  private static final Map<String, List<StateArgument>> ARGUMENTS = new HashMap<>();

  static {
    RuleSet rules = RuleSet.ofJdk();
    for (StateClass row : rules.states()) {
      if (row.kind() == StateKind.OWNER) {
        ROWS.put(row.name().replace('.', '/'), row);
      }
    }
    for (StateArgument argument : rules.stateArguments()) {
      ARGUMENTS.computeIfAbsent(argument.method().name(), name -> new ArrayList<>()).add(argument);
    }
  }

  private JdkEffects() {}

  private static @Nullable StateClass rowOf(String type) {
    return ROWS.get(IMPLEMENTATIONS.getOrDefault(type, type));
  }

  /** Returns true if the table lists a class as not thread-safe. */
  public static boolean isUnsafe(String type) {
    return rowOf(type) != null || JdkFact.XML_PROCESSOR.holdsFor(type);
  }

  /** Returns true for a collection or map of the table. */
  public static boolean isCollection(String type) {
    StateClass row = rowOf(type);
    return row != null && row.methods().containsKey("iterator");
  }

  /** Returns what a call does to its receiver, which is of the given class. */
  public static Effect onReceiver(String type, CodeSymbol call) {
    if (JdkFact.XML_PROCESSOR.holdsFor(type)) {
      return call.name().matches("(get|is|new).*") ? Effect.READ : Effect.WRITE;
    }
    StateClass row = rowOf(type);
    String descriptor = call.descriptor();
    StateAccess access =
        row == null
            ? null
            : row.access(
                call.name(),
                descriptor.substring(1, descriptor.indexOf(')')),
                Type.getArgumentCount(descriptor));
    if (access == null || access.part() == StatePart.NONE) {
      return Effect.NONE;
    }
    // A calendar's getters write only after a setter, which counts by itself.
    return (access.write() && (access.flag() == null || isCollection(type)))
        ? Effect.WRITE
        : Effect.READ;
  }

  /** Returns what a call does to an argument. The first one has the number 1. */
  public static Effect onArgument(CodeSymbol call, int number) {
    for (StateArgument row : ARGUMENTS.getOrDefault(call.name(), List.of())) {
      if (row.argument() == number
          && (row.className().equals("*") || row.className().equals(call.owner().replace('/', '.')))
          && MethodPattern.parametersOf(call.descriptor()).equals(row.method().parameters())) {
        return row.access().write() ? Effect.WRITE : Effect.READ;
      }
    }
    if (!call.owner().startsWith("kotlin/collections/")) {
      return Effect.NONE;
    }
    return (number == 1
            && call.name().matches("(add|put|remove|retain|sort|shuffle|reverse)([A-Z].*)?"))
        ? Effect.WRITE
        : Effect.READ;
  }
}
