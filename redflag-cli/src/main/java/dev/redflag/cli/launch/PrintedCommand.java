package dev.redflag.cli.launch;

import dev.redflag.deep.PrintedValues;
import dev.redflag.text.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Repeats a user's command with a placeholder for each word that is not known to be harmless. */
@NullMarked
public final class PrintedCommand {
  private static final Pattern JAVA = Pattern.compile("(?i)(.*[/\\\\])?javaw?(\\.exe)?");
  private static final Pattern ASSIGNMENT =
      Pattern.compile("(-[DP]|--|-XX:|)([A-Za-z][\\w.-]*)=(.*)", Pattern.DOTALL);
  private static final Pattern FLAG = Pattern.compile("--([a-z][a-z-]*)?|-[A-Za-z]{1,3}");

  private static final Pattern JVM_FLAG =
      Pattern.compile(
          "-D[\\w.-]+|-XX:[+-]\\w+|-XX:\\w+=[0-9]+[kKmMgG]?|-X\\w+(:\\w+)?|-(ea|da|verbose)(:[\\w.]+)?|-[a-z]+"
              + "|--(add-\\w+|patch-module|class-path|module-path|module|enable-native-access|source)=.*");
  private static final Pattern JVM_FLAG_WITH_VALUE =
      Pattern.compile(
          "-(cp|classpath|p)|--(add-\\w+|patch-module|class-path|module-path|enable-native-access|source)");

  private static final Pattern BUILD_FLAG =
      Pattern.compile("-[DP][\\w.,!?-]+|-T[0-9.]+C?|--(projects|activate-profiles|console)=.*");
  private static final Pattern BUILD_FLAG_WITH_VALUE =
      Pattern.compile(
          "-(pl|rf|P|T|x|l)|--(projects|resume-from|activate-profiles|threads|exclude-task|console|warning-mode)");
  private static final Pattern TASK = Pattern.compile("[\\w.:@-]+");
  private static final Pattern USUAL_TASK =
      Pattern.compile(
          "([\\w.:-]*:)?(clean|compile|check|build|package|verify|install|deploy|\\w*-?[tT]est|redflag\\w*)|redflag:\\w+");

  /** The options with which the launchers of JUnit and TestNG, and Gradle, select tests. */
  private static final Pattern SELECTION =
      Pattern.compile(
          "--(tests|select-(class|method|package)|(in|ex)clude-(tag|classname|package|engine)|details|class-path)|-(cp|testclass|methods|groups|excludegroups)");

  private static final Pattern TEST_OR_SUBCOMMAND =
      Pattern.compile("execute|([a-z]\\w*\\.)*[A-Z][\\w$]*(Tests?|IT|Spec|Suite)(#\\w+)?");
  private static final Pattern CLASS = Pattern.compile("([a-z]\\w*\\.)+[A-Z][\\w$]*(#\\w+)?");

  /** Whose arguments the next words are. */
  private enum Reader {
    JVM,
    BUILD,
    PROGRAM
  }

  private PrintedCommand() {}

  /** Returns the text of a command. */
  public static String text(List<String> command) {
    return ShellWords.join(words(command));
  }

  /** Returns a command for a message. Nobody pastes it, so dots stand for what is left out. */
  static String description(List<String> command) {
    return String.join(" ", words(command).stream().map(ShellWords::withDots).toList());
  }

  /** Returns the words of a command, for {@link ShellWords#join}. */
  static List<String> words(List<String> command) {
    List<String> words = new ArrayList<>();
    Reader reader = Reader.PROGRAM;
    String previous = "";
    for (String word : command) {
      // A wrapper such as env or timeout may precede the real program.
      if (reader == Reader.PROGRAM && JAVA.matcher(word).matches()) {
        reader = Reader.JVM;
        words.add(word);
      } else if (reader == Reader.PROGRAM && ExploredCommand.isBuild(List.of(word))) {
        reader = Reader.BUILD;
        words.add(word);
      } else if (reader == Reader.JVM
          && !word.startsWith("-")
          && !word.startsWith("@")
          && !JVM_FLAG_WITH_VALUE.matcher(previous).matches()) {
        reader = Reader.PROGRAM; // This is the main class, jar, module or source file.
        words.add(word);
      } else {
        words.add(
            (words.isEmpty() || isAllowed(reader, previous, word))
                ? word
                : withhold(word, words.size()));
      }
      previous = word;
    }
    return words;
  }

  private static boolean isAllowed(Reader reader, String previous, String word) {
    if (FLAG.matcher(word).matches()
        || PrintedValues.isAllowed(word)
        || SELECTION.matcher(previous).matches()
        || SELECTION.matcher(word.replaceFirst("(?s)=.*", "")).matches()) {
      return true;
    }
    return switch (reader) {
      case JVM ->
          JVM_FLAG.matcher(word).matches()
              || JVM_FLAG_WITH_VALUE.matcher(previous).matches()
              || PrintedValues.isAllowed(word.replaceFirst("^(@|-javaagent:)", ""));
      case BUILD ->
          BUILD_FLAG.matcher(word).matches()
              || (BUILD_FLAG_WITH_VALUE.matcher(previous).matches() && !word.contains("="))
              || USUAL_TASK.matcher(word).matches()
              || (TASK.matcher(word).matches()
                  && !word.startsWith("-")
                  && !previous.startsWith("--"));
      case PROGRAM ->
          TEST_OR_SUBCOMMAND.matcher(word).matches()
              || (CLASS.matcher(word).matches()
                  && (!previous.startsWith("-") || previous.matches("-[cm]")));
    };
  }

  /** Keeps the name in a word such as {@code -Dname=value}, and its value if that is allowed. */
  private static String withhold(String word, int index) {
    Matcher assignment = ASSIGNMENT.matcher(word);
    // A bare word that ends with = may be Base64, and not an assignment.
    boolean hasName =
        assignment.matches()
            && (!assignment.group(1).isEmpty() || !assignment.group(3).matches("=*"));
    return hasName
        ? PrintedValues.assignment(assignment.group(1), assignment.group(2), assignment.group(3))
        : ShellWords.withPlaceholder("", "word" + index);
  }
}
