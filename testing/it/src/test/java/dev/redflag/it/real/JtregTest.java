package dev.redflag.it.real;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A test of OpenJDK that is a main class, as the tags in its first comment describe it. Only its
 * first run counts. Each class of the {@code tck}, which has no tags, is a test too.
 *
 * @param name the file's path below {@code test/jdk/java}, without its extension
 * @param sourcePath the test's directory, and then its libraries
 * @param built the further files that must be compiled
 * @param exports the options with which the compiler and the JVM reach packages of the JDK
 * @param command the JVM's options, the main class and its arguments
 */
record JtregTest(
    String name,
    Path source,
    List<Path> sourcePath,
    List<Path> built,
    List<String> exports,
    List<String> command) {
  private static final String TESTS = "jdk/java";
  private static final Pattern COMMENT = Pattern.compile("(?s)/\\*(.*?)\\*/");
  private static final Pattern PACKAGE = Pattern.compile("(?m)^package ([\\w.]+);");
  private static final Pattern SUPPORTED_RUN = Pattern.compile("main(/othervm|/timeout=\\d+)*");

  /** Returns the tests in a directory, which is relative to {@code test/jdk/java}. */
  static List<JtregTest> in(Path root, String directory) throws IOException {
    List<JtregTest> tests = new ArrayList<>();
    try (Stream<Path> files = Files.walk(root.resolve(TESTS).resolve(directory))) {
      for (Path file : files.filter(f -> f.toString().endsWith(".java")).sorted().toList()) {
        parse(root, file, Files.readString(file, StandardCharsets.ISO_8859_1))
            .ifPresent(tests::add);
      }
    }
    return tests;
  }

  /** Returns the test that a file describes, unless it needs more of jtreg than a main class. */
  static Optional<JtregTest> parse(Path root, Path file, String text) {
    List<List<String>> tags = tagsOf(text);
    boolean ofTck = isOfTck(file) && tags.isEmpty() && text.contains("static void main(");
    List<String> run = first(tags, "run").orElse(List.of("main", mainClassOf(file, text)));
    if ((tags.isEmpty() && !ofTck)
        || first(tags, "ignore").isPresent()
        || run.size() < 2
        || !SUPPORTED_RUN.matcher(run.get(0)).matches()
        || !text.contains(" main")) {
      return Optional.empty();
    }
    List<Path> sourcePath = new ArrayList<>(List.of(file.getParent()));
    wordsOf(tags, "library").forEach(library -> sourcePath.add(libraryOf(root, file, library)));
    List<Path> built =
        Stream.concat(wordsOf(tags, "build"), Stream.concat(wordsOf(tags, "compile"), run.stream()))
            .map(word -> word.replaceFirst("\\.java$", "").replace('.', '/') + ".java")
            .flatMap(name -> sourcePath.stream().map(directory -> directory.resolve(name)))
            .filter(Files::exists)
            .distinct()
            .toList();
    List<String> exports = new ArrayList<>();
    List<String> command = new ArrayList<>();
    for (String module : wordsOf(tags, "modules").filter(word -> word.contains("/")).toList()) {
      String opened = module.replaceFirst(":.*", "") + "=ALL-UNNAMED";
      exports.add("--add-exports=" + opened);
      if (module.endsWith("open")) {
        command.add("--add-opens=" + opened);
      }
    }
    command.addAll(run.subList(1, run.size()));
    String name = root.resolve(TESTS).relativize(file).toString().replaceFirst("\\.java$", "");
    return Optional.of(new JtregTest(name, file, sourcePath, built, exports, command));
  }

  /** Returns the name of the directory for the test's classes. Those of the tck need each other. */
  String unit() {
    return isOfTck(source) ? "tck" : name;
  }

  private static boolean isOfTck(Path file) {
    return file.getParent().endsWith("tck");
  }

  private static String mainClassOf(Path file, String text) {
    Matcher declared = PACKAGE.matcher(text);
    String name = file.getFileName().toString().replace(".java", "");
    return declared.find() ? declared.group(1) + "." + name : name;
  }

  private static Path libraryOf(Path root, Path file, String library) {
    if (!library.startsWith("/")) {
      return file.resolveSibling(library).normalize();
    }
    return library.startsWith("/test/")
        ? root.resolve(library.substring("/test/".length()))
        : root.resolve("jdk" + library);
  }

  /** Returns the words of each tag in the first comment that has {@code @test}. */
  private static List<List<String>> tagsOf(String text) {
    return COMMENT
        .matcher(text)
        .results()
        .map(comment -> " " + comment.group(1).replaceAll("(?m)^\\s*\\*+", " "))
        .filter(comment -> comment.matches("(?s).*\\s@test\\s.*"))
        .limit(1)
        .flatMap(comment -> Stream.of(comment.split("\\s@", -1)).skip(1))
        .map(tag -> List.of(tag.strip().split("\\s+", -1)))
        .toList();
  }

  private static Optional<List<String>> first(List<List<String>> tags, String name) {
    return tags.stream()
        .filter(tag -> tag.get(0).equals(name))
        .map(tag -> tag.subList(1, tag.size()))
        .findFirst();
  }

  private static Stream<String> wordsOf(List<List<String>> tags, String name) {
    return tags.stream().filter(tag -> tag.get(0).equals(name)).flatMap(t -> t.stream().skip(1));
  }
}
