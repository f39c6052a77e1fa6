package dev.redflag.cli.explore;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.json.JsonInput;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs {@code redflag explore} in a directory, on the programs of the test resources. */
public record Exploring(Jdk jdk, Path directory, Path classes) {
  public static final Path SOURCES = Path.of("src/test/resources/explore").toAbsolutePath();

  static final String JAR = Path.of("target/redflag-cli.jar").toAbsolutePath().toString();

  static void compile(Path classes) {
    List<Path> sources =
        Stream.of("Bugs", "Edges", "Interpreter").map(n -> SOURCES.resolve(n + ".java")).toList();
    Javac.compile(Jdk.oldest(), sources, classes);
  }

  /** Compiles all sources in a directory of the resources. */
  static void compile(Jdk jdk, String name, Path classes, String classPath) throws IOException {
    try (Stream<Path> sources = Files.list(SOURCES.resolve(name))) {
      Javac.compile(jdk, sources.toList(), classes, "-g", "-nowarn", "-cp", classPath);
    }
  }

  /** Returns the jars of JUnit and Redflag's annotations, from the class path of these tests. */
  public static String junit() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .filter(
            entry ->
                entry.matches(
                    ".*(junit-(platform|jupiter)|opentest4j|apiguardian|redflag-junit).*"))
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Runs JUnit classes. The words of the second text are JVM options and then class names. */
  public Outcome test(String options, String classNames, String... libraries) {
    List<String> words = new ArrayList<>(List.of("run", "--json", "run.json"));
    words.addAll(Stream.of(options.split(" ", -1)).filter(word -> !word.isEmpty()).toList());
    words.addAll(
        List.of("--", jdk.java().toString(), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    List<String> given = List.of(classNames.split(" ", -1));
    words.addAll(given.stream().filter(word -> word.startsWith("-")).toList());
    words.addAll(List.of("-cp", classPathWith(libraries), "RunTests"));
    words.addAll(given.stream().filter(word -> !word.startsWith("-")).toList());
    return redflag(words.toArray(new String[0]));
  }

  /** Explores a JUnit class in place, without the ordinary run that would precede it. */
  Outcome repeatInPlace(String options, String className, String... libraries) {
    return ForkedJvm.of(jdk)
        .in(directory)
        .within(Duration.ofMinutes(5))
        .agent(ForkedJvm.agentJar(), "explore,repetition,in-place,json=run.json", options)
        .option("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classPathWith(libraries))
        .run("RunTests", className);
  }

  private String classPathWith(String... libraries) {
    return Stream.concat(Stream.of(classes.toString(), junit()), Stream.of(libraries))
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Returns what the latest run says about each test. */
  List<ExploredTest> tests() throws IOException {
    return run().exploration().tests();
  }

  public Outcome redflag(String... arguments) {
    return ForkedJvm.of(Jdk.running())
        .in(directory)
        .within(Duration.ofMinutes(5)) // Thousands of schedules take a minute on idle cores.
        .option("-XX:TieredStopAtLevel=1", "-jar")
        .run(JAR, arguments);
  }

  /** Explores a program. Both texts are lists of words, separated by spaces. */
  public Outcome explore(String options, String program) {
    List<String> words = new ArrayList<>(List.of("explore", "--json", "run.json"));
    words.addAll(List.of(options.split(" ", -1)));
    words.addAll(
        List.of("--", jdk.java().toString(), "-XX:TieredStopAtLevel=1", "-cp", classes.toString()));
    words.addAll(List.of(program.split(" ", -1)));
    return redflag(words.toArray(new String[0]));
  }

  /** Returns the report of the latest exploration. */
  public Run run() throws IOException {
    return JsonInput.read(directory.resolve("run.json"));
  }
}
