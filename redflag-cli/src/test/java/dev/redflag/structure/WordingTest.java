package dev.redflag.structure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No behavior depends on the wording of one of Redflag's messages. */
class WordingTest {
  /** The files that must recognize words: those of stored files, the JVM and libraries. */
  private static final Set<String> READERS =
      Set.of(
          "OldSentences",
          "Accuracy",
          "CompilerDirectives",
          "Outside",
          "Database",
          "InitializationSteps",
          "UnmodelledMethods");

  private static final String WORDS = "\"[^\"\\n]*\\b[A-Za-z]+ [a-z]{2,}\\b[^\"\\n]*\"";

  /** Equality with a constant holds for any wording, so only that with a literal counts. */
  private static final String COMPARISON =
      "\\.(?:contains|startsWith|endsWith|indexOf|equals(?=\\(\\s*\"))\\(";

  private static final Pattern CONSTANT =
      Pattern.compile("static final String ([A-Z_]+) =\\s*" + WORDS);

  @Test
  void noCodeComparesATextWithASentence() throws IOException {
    Map<String, String> sources = mainSources();
    assertThat(sources).hasSizeGreaterThan(1_000);
    List<String> sentences = new ArrayList<>(List.of(WORDS));
    sources.forEach(
        (file, text) ->
            constantsIn(text).forEach(name -> sentences.add(classOf(file) + "\\." + name)));
    Pattern anywhere = comparisonWith(sentences.stream());
    List<String> found = new ArrayList<>();
    sources.forEach(
        (file, text) -> {
          if (!READERS.contains(classOf(file))) {
            Stream.of(anywhere, comparisonWith(Stream.concat(Stream.of("(?!)"), constantsIn(text))))
                .flatMap(pattern -> pattern.matcher(text).results())
                .forEach(match -> found.add(classOf(file) + ": " + match.group()));
          }
        });
    assertThat(found).isEmpty();
  }

  private static Pattern comparisonWith(Stream<String> sentences) {
    String any = sentences.collect(Collectors.joining("|", "(?:", ")"));
    return Pattern.compile(COMPARISON + "\\s*" + any + "\\)");
  }

  private static Stream<String> constantsIn(String text) {
    return CONSTANT.matcher(text).results().map(match -> match.group(1));
  }

  private static String classOf(String file) {
    return file.replaceFirst(".*/(.*)\\.java", "$1");
  }

  private static Map<String, String> mainSources() throws IOException {
    Map<String, String> sources = new HashMap<>();
    for (String root :
        List.of(
            "core", "features", "redflag-cli", "redflag-maven-plugin", "redflag-gradle-plugin")) {
      try (Stream<Path> files = Files.walk(Path.of("..", root))) {
        for (Path file :
            files.filter(each -> each.toString().matches(".*/src/main/java/.*\\.java")).toList()) {
          sources.put(file.toString(), Files.readString(file));
        }
      }
    }
    return sources;
  }
}
