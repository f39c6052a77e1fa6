package dev.redflag.cli.explore;

import dev.redflag.analysis.run.Run;
import dev.redflag.report.json.JsonInput;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs {@code redflag explore} in a directory, on the programs of the test resources. */
record Exploring(Jdk jdk, Path directory, Path classes) {
  static final Path SOURCES = Path.of("src/test/resources/explore").toAbsolutePath();

  private static final String JAR = Path.of("target/redflag-cli.jar").toAbsolutePath().toString();

  static void compile(Path classes) {
    List<Path> sources =
        Stream.of("Bugs", "Edges", "Interpreter").map(n -> SOURCES.resolve(n + ".java")).toList();
    Javac.compile(Jdk.running(), sources, classes);
  }

  Outcome redflag(String... arguments) {
    return ForkedJvm.of(Jdk.running())
        .in(directory)
        .option("-XX:TieredStopAtLevel=1", "-jar")
        .run(JAR, arguments);
  }

  /** Explores a program. Both texts are lists of words, separated by spaces. */
  Outcome explore(String options, String program) {
    List<String> words = new ArrayList<>(List.of("explore", "--json", "run.json"));
    words.addAll(List.of(options.split(" ", -1)));
    words.addAll(
        List.of("--", jdk.java().toString(), "-XX:TieredStopAtLevel=1", "-cp", classes.toString()));
    words.addAll(List.of(program.split(" ", -1)));
    return redflag(words.toArray(new String[0]));
  }

  /** Returns the report of the latest exploration. */
  Run run() throws IOException {
    return JsonInput.read(directory.resolve("run.json"));
  }
}
