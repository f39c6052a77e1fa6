package dev.redflag.detectors.multirace;

import org.jspecify.annotations.NullMarked;

/**
 * The allocation sites that a setting names, as in {@code new=com.acme.Pool.create#42}.
 *
 * @param place a package, a class or a method
 * @param line the source line, or 0 for all lines
 */
@NullMarked
public record AllocationSelector(String place, int line) {
  static final String PREFIX = "new=";

  /**
   * Parses the text that follows {@link #PREFIX}.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  static AllocationSelector parse(String text) {
    if (!text.matches("[^#@=()\\[\\]\\s.]+(\\.[^#@=()\\[\\]\\s.]+)*(#[1-9][0-9]{0,4})?")) {
      throw new IllegalArgumentException(
          "needs an allocation site such as com.acme.Pool.create or com.acme.Pool#42 after '@new='");
    }
    int hash = text.indexOf('#');
    return hash < 0
        ? new AllocationSelector(text, 0)
        : new AllocationSelector(
            text.substring(0, hash), Integer.parseInt(text.substring(hash + 1)));
  }

  /** Returns true if this selects the allocations on a line of a method. */
  public boolean matches(String className, String method, int sourceLine) {
    return (line == 0 || line == sourceLine)
        && (MultiRaceSettings.isNamed(className + '.' + method, place)
            || (line != 0 && outermost(className).equalsIgnoreCase(place)));
  }

  /**
   * Returns the text after {@link #PREFIX} that selects an allocation. It avoids the $ of a nested
   * class, which a shell would expand.
   *
   * @param sourceLine not positive if the class has no line numbers
   */
  public static String textOf(String className, String method, int sourceLine) {
    if (sourceLine > 0) {
      return outermost(className) + '#' + sourceLine;
    }
    String text = method.startsWith("<") ? className : className + '.' + method;
    return MultiRaceSettings.withoutDollars(text);
  }

  /** A nested class shares the line numbers of its source file with the outer ones. */
  private static String outermost(String className) {
    int dollar = className.indexOf('$', className.lastIndexOf('.') + 2);
    return dollar < 0 ? className : className.substring(0, dollar);
  }

  @Override
  public String toString() {
    return "@" + PREFIX + place + (line == 0 ? "" : "#" + line);
  }
}
