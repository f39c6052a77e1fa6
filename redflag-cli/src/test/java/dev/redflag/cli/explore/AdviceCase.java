package dev.redflag.cli.explore;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * A program of {@link AdviceIT}, which has the comment {@code // Fix: (SOURCE) QUOTE ... QUOTE}.
 *
 * @param source where the advice appears: in a finding of {@code explore}, which is the default, or
 *     in the {@code story} of its failure, either with further options; in the {@code scan}; or in
 *     a run with the given options
 * @param quotes parts of that advice
 */
record AdviceCase(String file, String name, String source, List<String> quotes) {
  private static final Pattern CASE =
      Pattern.compile("// Fix: (?:\\((.*?)\\) )?(.*)\\s+public static class (\\w+)");

  static List<AdviceCase> readAll(String file) throws IOException {
    String code = Files.readString(Exploring.SOURCES.resolve("advice/" + file + ".java"));
    return CASE.matcher(code.replaceAll("\\R +//(?! Fix:)", ""))
        .results()
        .map(
            one ->
                new AdviceCase(
                    file,
                    one.group(3),
                    Objects.requireNonNullElse(one.group(1), ""),
                    List.of(one.group(2).split(" \\.\\.\\. ", -1))))
        .toList();
  }
}
