package dev.redflag.agent.options;

import dev.redflag.text.Blanks;
import dev.redflag.text.Quotes;
import java.io.File;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Gives option values one spelling, wherever they come from. */
@NullMarked
final class OptionValues {
  private OptionValues() {}

  /** Returns true if the option's value is a path or a list of paths. */
  static boolean isPath(Option option) {
    return switch (option.type()) {
      case FILE, FILES, FOLDER, FOLDERS -> true;
      default -> false;
    };
  }

  /** Returns what separates the items of a list, or null if the option takes one value. */
  static @Nullable String separator(Option option) {
    return switch (option.type()) {
      case FILES, FOLDERS -> File.pathSeparator;
      case PATTERNS -> ":";
      default -> null;
    };
  }

  /** Parses a whole number, and returns -1 if the text is none or exceeds {@code max}. */
  static int wholeNumber(String text, int max) {
    try {
      int number = Integer.parseInt(text);
      return number <= max ? number : -1;
    } catch (NumberFormatException e) {
      return -1;
    }
  }

  /** Removes quotes and blanks, and writes keywords in lower case. Paths stay as they are. */
  static String normalize(Option option, String text) {
    if (isPath(option) || option == Option.PROGRAM) {
      return text;
    }
    String value = Quotes.unquote(Blanks.strip(text));
    return switch (option.type()) {
      case PATTERNS -> String.join(":", Quotes.split(value, ":,;"));
      case FLAG, NAME, DURATION -> value.toLowerCase(Locale.ROOT);
      default -> value;
    };
  }
}
