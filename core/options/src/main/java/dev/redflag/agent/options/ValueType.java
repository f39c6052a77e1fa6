package dev.redflag.agent.options;

import dev.redflag.text.Blanks;
import dev.redflag.text.Quotes;
import dev.redflag.text.Spelling;
import java.io.File;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The type of an option's value: its spelling, its placeholder in the help, and its parser.
 *
 * <p>The parser is a switch, and not a function per type, because linking lambdas would delay the
 * start of every checked JVM.
 *
 * @param placeholder what stands for the value in the help; empty for a flag
 * @param noun what an error message calls a valid value, or the file
 * @param min the lowest number, or the shortest duration in seconds
 * @param max the highest number
 */
@NullMarked
public record ValueType(Kind kind, String placeholder, String noun, long min, long max) {
  public static final ValueType FLAG = of(Kind.BOOLEAN, "", "true or false");
  static final ValueType SWITCH = of(Kind.BOOLEAN, "on|off", "on or off");
  static final ValueType COUNT =
      new ValueType(
          Kind.NUMBER, "N", "a whole number of at least 1, without separators", 1, 999_999_999);
  static final ValueType SEED =
      new ValueType(Kind.NUMBER, "N", "a whole number", Long.MIN_VALUE, Long.MAX_VALUE);
  static final ValueType RATE =
      new ValueType(Kind.DECIMAL, "N", "a number from 0 to 10000 (samples per second)", 0, 10_000);
  static final ValueType SHARE =
      new ValueType(Kind.PERCENTAGE, "N%", "a percentage from 0 to 100, like 5%", 0, 100);
  static final ValueType DETECTOR = of(Kind.DETECTOR, "NAME", "");
  static final ValueType PRUNING = of(Kind.PRUNING, "NAME", "");
  static final ValueType NAME = of(Kind.NAME, "NAME", "");
  static final ValueType REVISION = of(Kind.NAME, "REV", "");
  static final ValueType PAIRS = of(Kind.PAIRS, "S1,S2", "");
  static final ValueType SITES = of(Kind.SITES, "S,S", "");
  static final ValueType CLASSES = of(Kind.CLASSES, "P:P", "");
  static final ValueType TESTS = of(Kind.TESTS, "P:P", "");
  static final ValueType LOCATION = of(Kind.LOCATION, "FILE", "");
  static final ValueType INPUT_FILE = of(Kind.INPUT_FILE, "FILE", "");
  static final ValueType OUTPUT_FILE = of(Kind.OUTPUT_FILE, "FILE", "");
  public static final ValueType CODE = of(Kind.CODE, "FILE", "");
  static final ValueType ANY_PATHS = of(Kind.ANY_PATHS, "PATH", "");
  static final ValueType DIRECTORY = of(Kind.DIRECTORY, "DIR", "");
  static final ValueType OUTPUT_DIRECTORY = of(Kind.OUTPUT_DIRECTORY, "DIR", "");
  static final ValueType SOURCE_ROOTS = of(Kind.SOURCE_ROOTS, "DIR", "");

  /** How a value is typed, which decides how its text is normalized and joined. */
  private enum Syntax {
    KEYWORD,
    TEXT,
    VERBATIM,
    PATTERNS,
    PATH,
    PATHS
  }

  /** The parsers. */
  enum Kind {
    BOOLEAN(Syntax.KEYWORD),
    CHOICE(Syntax.KEYWORD),
    DURATION(Syntax.KEYWORD),
    DETECTOR(Syntax.KEYWORD),
    PRUNING(Syntax.KEYWORD),
    NUMBER(Syntax.TEXT),
    DECIMAL(Syntax.TEXT),
    PERCENTAGE(Syntax.TEXT),
    PAIRS(Syntax.TEXT),
    SITES(Syntax.TEXT),
    NAME(Syntax.VERBATIM),
    CLASSES(Syntax.PATTERNS),
    TESTS(Syntax.PATTERNS),
    /** A file or a URL. */
    LOCATION(Syntax.PATH),
    /** A file whose reader reports its problems. */
    INPUT_FILE(Syntax.PATH),
    READABLE_FILE(Syntax.PATH),
    OUTPUT_FILE(Syntax.PATH),
    DIRECTORY(Syntax.PATH),
    OUTPUT_DIRECTORY(Syntax.PATH),
    READABLE_FILES(Syntax.PATHS),
    CODE(Syntax.PATHS),
    /** Files and directories that need not exist. */
    ANY_PATHS(Syntax.PATHS),
    SOURCE_ROOTS(Syntax.PATHS);

    private final Syntax syntax;

    Kind(Syntax syntax) {
      this.syntax = syntax;
    }
  }

  private static ValueType of(Kind kind, String placeholder, String noun) {
    return new ValueType(kind, placeholder, noun, 0, 0);
  }

  static ValueType number(String noun, int min, int max) {
    return new ValueType(Kind.NUMBER, "N", noun + " from " + min + " to " + max, min, max);
  }

  static ValueType choice(String... words) {
    return of(Kind.CHOICE, String.join("|", words), "");
  }

  static ValueType duration(int minSeconds) {
    String noun =
        minSeconds == 0
            ? "a time like 100ms, 2s or 1m"
            : "a time like 60s, 5m or 2h, and at least " + minSeconds + "s";
    return new ValueType(Kind.DURATION, "60s", noun, minSeconds, 0);
  }

  static ValueType readableFile(String noun) {
    return of(Kind.READABLE_FILE, "FILE", noun);
  }

  static ValueType readableFiles(String noun) {
    return of(Kind.READABLE_FILES, "FILE", noun);
  }

  /** Returns true if the option needs no value. */
  public boolean isFlag() {
    return placeholder.isEmpty();
  }

  /** Returns true if the value is a path or a list of paths. */
  public boolean isPath() {
    return kind.syntax == Syntax.PATH || kind.syntax == Syntax.PATHS;
  }

  /** Returns true if the value names files or directories that the run reads. */
  public boolean isInput() {
    return kind == Kind.INPUT_FILE
        || kind == Kind.READABLE_FILE
        || kind == Kind.READABLE_FILES
        || kind == Kind.CODE;
  }

  boolean isPatterns() {
    return kind.syntax == Syntax.PATTERNS;
  }

  /** Returns what separates the items of a list, or null if the option takes one value. */
  public @Nullable String separator() {
    return isPatterns() ? ":" : kind.syntax == Syntax.PATHS ? File.pathSeparator : null;
  }

  /** Removes quotes and blanks, and writes keywords in lower case. Paths stay as they are. */
  String normalize(String text) {
    if (isPath() || kind.syntax == Syntax.VERBATIM) {
      return text;
    }
    String value = Quotes.unquote(Blanks.strip(text));
    if (isPatterns()) {
      return String.join(":", Quotes.split(value, ":,;"));
    }
    return kind.syntax == Syntax.KEYWORD ? value.toLowerCase(Locale.ROOT) : value;
  }

  /** Parses a normalized text. {@link OptionValues} has a getter for each class of result. */
  Object parse(String option, String text) throws OptionException {
    return switch (kind) {
      case BOOLEAN -> parseBoolean(option, text);
      case CHOICE -> parseChoice(option, text);
      case DURATION -> parseMillis(option, text);
      case NUMBER -> parseNumber(option, text);
      case DECIMAL, PERCENTAGE -> parseDecimal(option, text);
      case NAME, LOCATION, TESTS -> text;
      case CLASSES -> NameValues.classes(option, text);
      case DETECTOR -> NameValues.detector(text);
      case PRUNING -> NameValues.pruning(text);
      case PAIRS -> NameValues.pairs(text);
      case SITES -> NameValues.sites(text);
      case INPUT_FILE, DIRECTORY -> PathValues.path(option, text);
      case READABLE_FILE -> PathValues.readableFile(option, noun, text);
      case OUTPUT_FILE -> PathValues.outputFile(option, text);
      case OUTPUT_DIRECTORY -> PathValues.outputDirectory(option, text);
      case READABLE_FILES -> PathValues.readableFiles(option, noun, text);
      case ANY_PATHS -> PathValues.paths(option, text);
      case CODE -> PathValues.code(option, text);
      case SOURCE_ROOTS -> PathValues.sourceRoots(option, text);
    };
  }

  /** Parses the value of a flag or a switch. */
  public boolean parseBoolean(String option, String text) throws OptionException {
    return switch (normalize(text)) {
      case "true", "on", "yes", "" -> true;
      case "false", "off", "no" -> false;
      default -> throw OptionException.invalid(option, text, noun);
    };
  }

  private String parseChoice(String option, String text) throws OptionException {
    List<String> words = List.of(placeholder.split("\\|"));
    if (words.contains(text)) {
      return text;
    }
    int last = words.size() - 1;
    String expected = String.join(", ", words.subList(0, last)) + " or " + words.get(last);
    throw OptionException.invalid(option, text, expected + Spelling.hint(text, words));
  }

  /** Parses a duration. A number without a unit counts seconds. */
  private long parseMillis(String option, String text) throws OptionException {
    if (text.matches("[0-9]{1,9}(ms|s|m|h|)")) {
      long unit =
          text.endsWith("ms")
              ? 1
              : text.endsWith("m") ? 60_000 : text.endsWith("h") ? 3_600_000 : 1_000;
      long millis = Long.parseLong(text.replaceFirst("[a-z]+", "")) * unit;
      if (millis >= min * 1_000) {
        return millis;
      }
    }
    throw OptionException.invalid(option, text, noun);
  }

  private long parseNumber(String option, String text) throws OptionException {
    try {
      long number = Long.parseLong(text);
      if (number >= min && number <= max) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Reported like a number that is out of range.
    }
    throw OptionException.invalid(option, text, noun);
  }

  /** Parses a decimal number. A percentage becomes a share from 0 to 1. */
  private double parseDecimal(String option, String text) throws OptionException {
    boolean isShare = kind == Kind.PERCENTAGE;
    try {
      double number =
          Double.parseDouble(
              (isShare && text.endsWith("%")) ? text.substring(0, text.length() - 1) : text);
      if (number >= (double) min && number <= (double) max) {
        return isShare ? number / 100 : number;
      }
    } catch (NumberFormatException e) {
      // Reported like a number that is out of range.
    }
    throw OptionException.invalid(option, text, noun);
  }
}
