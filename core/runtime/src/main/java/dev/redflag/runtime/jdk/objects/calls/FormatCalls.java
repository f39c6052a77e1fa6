package dev.redflag.runtime.jdk.objects.calls;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The hook before {@code String.format} and its kin, which call {@code toString} for {@code %s}.
 */
@NullMarked
public final class FormatCalls {
  /** What can stand between the index of a specifier and its conversion. */
  private static final String MODIFIERS = "-#+ ,(<.0123456789";

  private FormatCalls() {}

  /**
   * Checks the arguments that a format turns into text.
   *
   * @param number the number of the method {@code toString}
   */
  public static void call(
      @Nullable String format, @Nullable Object @Nullable [] arguments, int number, int site) {
    if (format == null || arguments == null) {
      return;
    }
    int ordinary = 0;
    int index = -1;
    for (int at = format.indexOf('%') + 1; at > 0; at = format.indexOf('%', at + 1) + 1) {
      int explicit = 0;
      int digits = at;
      for (; digits < format.length() && isDigit(format.charAt(digits)); digits++) {
        explicit = 10 * explicit + (format.charAt(digits) - '0');
      }
      boolean isExplicit = format.startsWith("$", digits);
      boolean isRelative = false;
      at = isExplicit ? digits + 1 : at;
      for (; at < format.length() && MODIFIERS.indexOf(format.charAt(at)) >= 0; at++) {
        isRelative |= format.charAt(at) == '<';
      }
      char conversion = at < format.length() ? format.charAt(at) : '%';
      if (conversion == '%' || conversion == 'n') {
        continue;
      } else if (!isRelative) {
        index = isExplicit ? explicit - 1 : ordinary++;
      }
      if ((conversion == 's' || conversion == 'S') && index >= 0 && index < arguments.length) {
        Object argument = arguments[index];
        // A subclass of the program may be Formattable, and then makes its own text.
        if (argument != null && argument.getClass().getName().startsWith("java.")) {
          StateCalls.call(argument, -1, number, site);
        }
      }
    }
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }
}
