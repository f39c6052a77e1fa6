package dev.redflag.report.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Colors the text of findings for a terminal. */
@NullMarked
public final class Colors {
  private static final String RESET = "\u001b[0m";
  private static final int FILE_TYPE = 0170000;
  private static final int CHARACTER_DEVICE = 0020000;

  private Colors() {}

  /** Returns the text as it should be written to standard output. */
  public static String forStandardOutput(String text) {
    return areWanted(isTerminal(1), System::getenv) ? highlight(text) : text;
  }

  /** Returns the text as it should be written to standard error. */
  public static String forStandardError(String text) {
    return areWanted(isTerminal(2), System::getenv) ? highlight(text) : text;
  }

  static boolean areWanted(boolean terminal, Function<String, @Nullable String> environment) {
    String noColor = environment.apply("NO_COLOR");
    String term = environment.apply("TERM");
    return terminal
        && (noColor == null || noColor.isEmpty())
        && term != null
        && !term.equals("dumb");
  }

  /** Does not use {@code System.console()}, which would initialize the program's own console. */
  public static boolean isTerminal(int descriptor) {
    try {
      Object mode = Files.getAttribute(Path.of("/dev/fd/" + descriptor), "unix:mode");
      return mode instanceof Integer bits && (bits & FILE_TYPE) == CHARACTER_DEVICE;
    } catch (IOException
        | UnsupportedOperationException
        | IllegalArgumentException
        | SecurityException e) {
      return false;
    }
  }

  static String highlight(String text) {
    StringBuilder out = new StringBuilder(text.length() + 128);
    text.lines()
        .forEach(
            line -> {
              String style = styleOf(line);
              out.append(style.isEmpty() ? line : "\u001b[" + style + "m" + line + RESET);
              out.append('\n');
            });
    return out.toString();
  }

  private static String styleOf(String line) {
    if (line.startsWith("WARNING: ")) {
      return "1;31";
    }
    if (line.startsWith("Variable: ") || line.startsWith("Test: ")) {
      return "1";
    }
    if (line.startsWith("Fix: ")) {
      return "32";
    }
    if (line.startsWith("    ... ") || line.startsWith("====") || line.startsWith("Pair: ")) {
      return "2";
    }
    return line.endsWith(":") ? "36" : "";
  }
}
