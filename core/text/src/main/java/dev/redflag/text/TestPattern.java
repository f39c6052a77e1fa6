package dev.redflag.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** A pattern for tests, in the spellings of Surefire, Gradle and JUnit. */
public final class TestPattern {
  private static final String REGEX = "%regex[";

  private final String text;

  /** Each matches a class, or a class and a method with {@code #} between them. */
  private final List<String> globs = new ArrayList<>();

  private TestPattern(String text) {
    this.text = text;
    globs.add(text);
    String[] parts = text.replaceFirst("(\\(.*|\\[\\*])$", "").split("#", 2);
    String path =
        parts[0]
            .replace('\\', '/')
            .replaceFirst("^(.*/)?src/\\w+/\\w+/", "")
            .replaceFirst("\\.(java|class|kt|groovy|scala)$", "");
    for (String directories : List.of("", "*/")) {
      String type = path.isEmpty() ? "*" : path.replace("**/", directories).replace('/', '.');
      if (parts.length == 1) {
        globs.add(type);
      } else {
        Stream.of(parts[1].split("\\+", -1)).forEach(method -> globs.add(type + '#' + method));
      }
    }
  }

  /** Parses patterns. Parts that a comma in a parameter list has separated are joined again. */
  public static List<TestPattern> of(List<String> parts) {
    List<TestPattern> patterns = new ArrayList<>();
    int from = 0;
    while (from < parts.size()) {
      int last = from;
      while (last < parts.size()
          && parts.get(from).contains("(")
          && !parts.get(last).contains(")")) {
        last++;
      }
      int to = (last < parts.size() ? last : from) + 1;
      patterns.add(new TestPattern(String.join(",", parts.subList(from, to))));
      from = to;
    }
    return patterns;
  }

  /** Returns true if one of some patterns {@linkplain #matches matches} a name. */
  public static boolean anyMatches(List<String> patterns, String name) {
    return !patterns.isEmpty() && of(patterns).stream().anyMatch(pattern -> pattern.matches(name));
  }

  /** Returns true if this pattern matches a qualified class name, or {@code Class#method}. */
  public boolean matches(String name) {
    if (text.startsWith(REGEX) && text.endsWith("]")) {
      return matchesRegex(name.split("#", 2));
    }
    String nested = name.replace('$', '.');
    for (String glob : globs) {
      // Gradle writes a dot before the method, and accepts a package.
      boolean hasDot = glob.contains(".");
      String dotted = glob.replace('$', '.');
      if (matchesInAnyPackage(glob, name)
          || (hasDot
              && matchesInAnyPackage(
                  dotted, glob.contains("#") ? nested : nested.replace('#', '.')))
          || (hasDot && name.startsWith(glob + '.'))) {
        return true;
      }
    }
    return false;
  }

  private static boolean matchesInAnyPackage(String glob, String name) {
    return Glob.matches(glob, name) || Glob.matches("*." + glob, name);
  }

  /** Surefire matches its expression against the path of the class file. */
  private boolean matchesRegex(String[] name) {
    String[] regex = text.substring(REGEX.length(), text.length() - 1).split("#", 2);
    try {
      return (regex[0].isEmpty() || (name[0].replace('.', '/') + ".class").matches(regex[0]))
          && (regex.length == 1 || (name.length == 2 && name[1].matches(regex[1])));
    } catch (PatternSyntaxException e) {
      return false; // It is reported as a pattern that matches no test.
    }
  }

  @Override
  public String toString() {
    return text;
  }
}
