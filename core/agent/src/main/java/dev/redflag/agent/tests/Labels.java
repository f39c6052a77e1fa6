package dev.redflag.agent.tests;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the invocations of a test by what is the same in every JVM. */
public final class Labels {
  private static final Pattern ADDRESS =
      Pattern.compile("@\\p{XDigit}{1,16}|(?<=\\$\\$Lambda)(\\$\\d+)?[/.](0x)?\\p{XDigit}+");
  private static final Pattern LEADING_NUMBER = Pattern.compile("^\\[\\d+] ");

  private Labels() {}

  /**
   * Returns a short label. No method of an argument is called.
   *
   * @param shown the name that the framework shows
   * @param arguments the result of {@link #ofArguments}; empty if they are not known
   */
  public static String of(String shown, String arguments) {
    String stable = ADDRESS.matcher(shown).replaceAll("");
    Matcher numbered = LEADING_NUMBER.matcher(stable);
    if (numbered.find()) {
      stable = numbered.replaceFirst("");
    } else if (!arguments.isEmpty()) {
      stable = stable.replaceAll("\\d+", ""); // Any number may be the invocation's index.
    }
    return Integer.toHexString((stable + '\n' + arguments).hashCode());
  }

  /** Returns the values of the arguments that are constants, and the classes of the others. */
  public static String ofArguments(@Nullable Object arguments) {
    return arguments instanceof Object[] all
        ? Stream.of(all).map(Labels::ofArgument).collect(Collectors.joining(", "))
        : "";
  }

  private static String ofArgument(@Nullable Object argument) {
    if (argument instanceof Enum<?> constant) {
      return constant.name();
    } else if (argument instanceof Class<?> type) {
      return type.getName();
    } else if (argument == null
        || argument instanceof String
        || argument instanceof Boolean
        || argument instanceof Character
        || (argument instanceof Number && argument.getClass().getClassLoader() == null)) {
      return String.valueOf(argument);
    }
    String type = ADDRESS.matcher(argument.getClass().getName()).replaceAll("");
    return type.substring(type.lastIndexOf('.') + 1)
        .replaceFirst("(\\$Proxy|\\$MockitoMock).*", "$1");
  }
}
