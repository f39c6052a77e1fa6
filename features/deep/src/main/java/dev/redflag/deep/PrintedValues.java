package dev.redflag.deep;

import dev.redflag.agent.options.OptionNames;
import dev.redflag.text.ShellWords;
import java.io.File;
import java.util.regex.Pattern;

/**
 * The list of the values that a printed or stored command may keep. Any other could be a secret.
 */
public final class PrintedValues {
  /** The properties that select tests, or that steer the build tool. */
  private static final Pattern KNOWN_NAME =
      Pattern.compile(
          "(it\\.)?test|groups|excludedGroups|(surefire|failsafe)\\.((in|ex)clude\\w+|suiteXmlFiles|runOrder)"
              + "|cucumber\\.filter\\.(tags|name)|(spring\\.profiles\\.active|quarkus\\.(test\\.)?profile)"
              + "|forkCount|threadCount|parallel|maven\\.repo\\.local|maven\\.compiler\\.(release|source|target)"
              + "|file\\.encoding|user\\.(language|country|timezone)|redflag\\.(skip|stableRuns|failOnCandidates)");

  /** The values that are too few to hide anything. */
  private static final Pattern TRIVIAL =
      Pattern.compile("(?i)|true|false|on|off|yes|no|[0-9]{1,3}");

  private static final Pattern VERSION_NAME = Pattern.compile("(?i).*(version|revision)");
  private static final Pattern VERSION =
      Pattern.compile("[0-9]+(\\.[0-9]+)+([.-][A-Za-z]+[0-9]*)?");

  private PrintedValues() {}

  /** Returns true if a command may show the value of a property. */
  public static boolean isAllowed(String name, String value) {
    return (name.startsWith("redflag.")
            && OptionNames.find(name.substring("redflag.".length())) != null)
        || KNOWN_NAME.matcher(name).matches()
        || (VERSION_NAME.matcher(name).matches() && VERSION.matcher(value).matches())
        || isAllowed(value);
  }

  /**
   * Returns true if a command may show a value, whatever it is for: a trivial one, or the path of
   * an existing file.
   */
  public static boolean isAllowed(String value) {
    return TRIVIAL.matcher(value).matches() || new File(value).exists();
  }

  /** Returns the argument that sets a property, with a placeholder unless its value is allowed. */
  public static String assignment(String flag, String name, String value) {
    String start = flag + name + '=';
    return isAllowed(name, value) ? start + value : ShellWords.withPlaceholder(start, name);
  }
}
