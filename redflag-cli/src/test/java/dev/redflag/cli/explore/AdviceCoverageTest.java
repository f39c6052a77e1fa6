package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.analysis.finding.RowPattern;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each text of advice has a program in {@link AdviceIT}, or a reason in {@code untested.tsv}. */
class AdviceCoverageTest {
  /** In these files, each string of at least two words counts as advice. */
  private static final List<String> ADVISERS =
      List.of(
          "core/results/src/main/java/dev/redflag/analysis/finding/Advice.java",
          "core/context/src/main/java/dev/redflag/agent/context/Causes.java",
          "features/predict/src/main/java/dev/redflag/predict/instrument/ContainerMethods.java",
          "features/explore/src/main/java/dev/redflag/explore/story/Fixes.java",
          "features/scan/src/main/java/dev/redflag/scan/Repair.java");

  /** These files also explain causes, so only their {@link #ADVISING} members count. */
  private static final List<String> EXPLAINERS =
      List.of(
          "features/explore/src/main/java/dev/redflag/explore/story/Lateness.java",
          "features/explore/src/main/java/dev/redflag/explore/story/StaleText.java",
          "features/rehearsals/src/main/java/dev/redflag/rows/jdbc/RowRaces.java");

  private static final Pattern ADVISING =
      Pattern.compile("String (fix|advice|change)\\w*\\(|\"Fix: \"");

  private static final Pattern STRING = Pattern.compile("\"((?:[^\"\\\\\\n]|\\\\.)*+)\"");
  private static final Pattern TWO_WORDS = Pattern.compile("\\w[ .]\\w");

  @Test
  void eachTextIsTestedOrHasAReason() throws IOException {
    Set<String> texts = texts();
    Set<String> open = new TreeSet<>(texts);
    for (String file : List.of("Repairs", "NewerRepairs")) {
      for (AdviceCase one : AdviceCase.readAll(file)) {
        one.quotes().forEach(quote -> open.removeAll(identifiedBy(quote, texts)));
      }
    }
    for (String line : Files.readAllLines(Exploring.SOURCES.resolve("advice/untested.tsv"))) {
      assertThat(line).as("a quote, a tab and a reason").matches(".+\t.+");
      String quote = line.substring(0, line.indexOf('\t'));
      assertThat(open.removeAll(identifiedBy(quote, texts)))
          .as("'%s' identifies an untested text", quote)
          .isTrue();
    }

    assertThat(open).as("advice that no program of AdviceIT quotes").isEmpty();
  }

  /** Returns the text of which a quote is a unique part, or else the texts that it includes. */
  private static List<String> identifiedBy(String quote, Set<String> texts) {
    List<String> containing = texts.stream().filter(text -> text.contains(quote)).toList();
    return containing.size() == 1 ? containing : texts.stream().filter(quote::contains).toList();
  }

  private static Set<String> texts() throws IOException {
    Set<String> texts = new TreeSet<>();
    Stream.of(RaceClass.values()).map(RaceClass::repair).forEach(texts::add);
    Stream.of(RowPattern.values()).map(RowPattern::fix).forEach(texts::add);
    List<String> code = new ArrayList<>();
    for (String file : ADVISERS) {
      code.add(Files.readString(Path.of("..", file)));
    }
    for (String file : EXPLAINERS) {
      Stream.of(Files.readString(Path.of("..", file)).split("\\R  }\\R", -1))
          .filter(ADVISING.asPredicate())
          .forEach(code::add);
    }
    STRING
        .matcher(String.join("\n", code).replaceAll("\"\\s+\\+ \"", ""))
        .results()
        .map(string -> string.group(1).strip())
        .filter(text -> !text.contains("\\") && TWO_WORDS.matcher(text).find())
        .forEach(texts::add);
    return texts;
  }
}
