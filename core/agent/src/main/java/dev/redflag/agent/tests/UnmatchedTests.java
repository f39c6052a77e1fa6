package dev.redflag.agent.tests;

import dev.redflag.agent.options.BuildLayout;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.Options;
import dev.redflag.text.Excerpt;
import dev.redflag.text.TestPattern;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/**
 * Reports the patterns of {@code not-repeated}, {@code not-twinned} and {@code not-explored} that
 * match no test. They guard side effects, so the compiled tests are searched before the first one
 * runs.
 */
final class UnmatchedTests {

  private final Map<TestPattern, Option> unmatched = new LinkedHashMap<>();
  private final Options options;
  private final Consumer<String> warnings;
  private boolean searched;

  UnmatchedTests(Options options, Consumer<String> warnings) {
    this.warnings = warnings;
    this.options = options;
    for (TestPattern pattern : TestPattern.of(options.twins().notTwinned())) {
      unmatched.put(pattern, Option.NOT_TWINNED);
    }
    for (TestPattern pattern : TestPattern.of(options.explore().notExplored())) {
      unmatched.put(pattern, Option.NOT_EXPLORED);
    }
    for (TestPattern pattern : TestPattern.of(options.twins().notRepeated())) {
      unmatched.put(pattern, Option.NOT_REPEATED);
    }
  }

  /** Notes the start of a test or a class of tests. */
  void onStart(String name) {
    if (unmatched.isEmpty()) {
      return;
    }
    String type = name.split("#", 2)[0];
    List.of(name, type, type.split("\\$", 2)[0]).forEach(this::match);
    if (!searched) {
      searched = true;
      List<Path> outputs =
          options.reporting().layout().outputs().stream()
              .filter(BuildLayout.Output::test)
              .map(BuildLayout.Output::path)
              .toList();
      Map<String, Path> files = classFilesIn(outputs.isEmpty() ? classPath() : outputs);
      files.keySet().forEach(this::match);
      files.keySet().forEach(each -> matchMethods(each, files));
      // A launcher reaches the JVMs of a build tool through this variable.
      boolean isWholeBuild =
          outputs.isEmpty()
              ? !String.valueOf(System.getenv("JAVA_TOOL_OPTIONS")).contains("redflag")
              : outputs.stream().noneMatch(UnmatchedTests::isNotCompiledYet);
      if (isWholeBuild && files.containsKey(type)) {
        sentences().forEach(this::warn);
      }
    }
  }

  /** Returns a sentence for each pattern that has matched no test so far. */
  List<String> sentences() {
    List<String> sentences = new ArrayList<>();
    for (Map.Entry<TestPattern, Option> pattern : unmatched.entrySet()) {
      sentences.add(
          "the pattern "
              + Excerpt.quoted(pattern.getKey().toString())
              + " of option '"
              + pattern.getValue().key()
              + "' matches no test, so it excludes nothing.");
    }
    return sentences;
  }

  /** Surefire 2 shows only what goes through its own stream. */
  private void warn(String sentence) {
    if (System.err.getClass().getName().startsWith("org.apache.maven.")) {
      System.err.println("Redflag: " + sentence);
    } else {
      warnings.accept(sentence);
    }
  }

  private void match(String name) {
    unmatched.keySet().removeIf(pattern -> pattern.matches(name));
  }

  private void matchMethods(String type, Map<String, Path> files) {
    Deque<String> owners = new ArrayDeque<>(List.of(type));
    Set<String> seen = new HashSet<>();
    while (!owners.isEmpty() && !unmatched.isEmpty()) {
      Path file = files.get(owners.remove().replace('/', '.'));
      if (file != null) {
        ClassNode owner = new ClassNode();
        try {
          new ClassReader(Files.readAllBytes(file)).accept(owner, ClassReader.SKIP_CODE);
        } catch (IOException | RuntimeException e) {
          continue; // No framework can run its tests either.
        }
        owner.methods.forEach(method -> match(type + '#' + method.name));
        Stream.concat(Stream.ofNullable(owner.superName), owner.interfaces.stream())
            .filter(seen::add)
            .forEach(owners::add);
      }
    }
  }

  private static List<Path> classPath() {
    return Stream.of(System.getProperty("java.class.path", "").split(File.pathSeparator, -1))
        .map(File::new)
        .filter(File::isDirectory)
        .map(File::toPath)
        .toList();
  }

  private static Map<String, Path> classFilesIn(List<Path> directories) {
    Map<String, Path> files = new HashMap<>();
    for (Path directory : directories) {
      try (Stream<Path> all = Files.walk(directory)) {
        all.filter(file -> file.toString().endsWith(".class"))
            .forEach(
                file ->
                    files.put(
                        directory
                            .relativize(file)
                            .toString()
                            .replace(File.separatorChar, '.')
                            .replaceFirst("\\.class$", ""),
                        file));
      } catch (IOException | UncheckedIOException e) {
        // The module has no tests, or the build has not reached it.
      }
    }
    return files;
  }

  private static boolean isNotCompiledYet(Path output) {
    if (Files.exists(output) || output.toString().endsWith(".jar")) {
      return false;
    }
    return Stream.iterate(output, Objects::nonNull, Path::getParent)
        .filter(directory -> directory.endsWith("target") || directory.endsWith("build"))
        .findFirst()
        .map(directory -> Files.isDirectory(directory.resolveSibling("src/test")))
        .orElse(true);
  }
}
