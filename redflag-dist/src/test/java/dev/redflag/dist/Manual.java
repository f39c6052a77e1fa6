package dev.redflag.dist;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

/** The pages in the distribution. The tests take their plugin blocks and commands from them. */
final class Manual {
  private Manual() {}

  static String page(String name) throws IOException {
    return Files.readString(Distribution.HOME.resolve(name));
  }

  /** Returns the code blocks of a page that are in one language. */
  static List<String> blocks(String name, String language) throws IOException {
    Pattern block =
        Pattern.compile("^```" + language + "\n(.*?)^```$", Pattern.DOTALL | Pattern.MULTILINE);
    return block.matcher(page(name)).results().map(match -> match.group(1)).toList();
  }

  /** Returns the first code block of a page that contains a text. */
  static String block(String name, String language, String containing) throws IOException {
    return blocks(name, language).stream()
        .filter(block -> block.contains(containing))
        .findFirst()
        .orElseThrow(() -> new AssertionError(name + " has no block with " + containing));
  }
}
