package dev.redflag.it.real;

import com.sun.source.util.JavacTask;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.report.json.JsonInput;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.LoopbackOnly;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Runs tests of OpenJDK, each in a network namespace that has only a loopback device. Every method
 * returns what went wrong, or nothing if the test has passed.
 *
 * @param directory keeps the classes, and the output of each test's latest runs
 */
record OpenJdkRuns(Path directory, Path agent) {
  /** A test that takes longer without Redflag is left out. */
  private static final Duration PLAIN_LIMIT = Duration.ofSeconds(5);

  /** So is a stress test, which needs more seconds of processor time. */
  private static final int PLAIN_PROCESSOR_SECONDS = 1;

  private static final Duration RUN_LIMIT = Duration.ofSeconds(30);
  private static final Duration EXPLORE_LIMIT = Duration.ofSeconds(90);
  private static final String EXPLORE = "explore,exploreMain,seed=1,schedules=3,for=20s";

  /** Compiles a test and runs it without Redflag. The result is kept for later builds. */
  Optional<String> runPlainly(JtregTest test) throws IOException, InterruptedException {
    Path kept = directory.resolve("runs").resolve(test.name()).resolve("plain.txt");
    if (!Files.exists(kept)) {
      Optional<String> problem = compile(test);
      problem =
          problem.isPresent()
              ? problem
              : launch(Jdk.running().home(), test, "plain", List.of(), PLAIN_LIMIT);
      Files.createDirectories(kept.getParent());
      Files.writeString(kept, problem.orElse(""));
    }
    return Optional.of(Files.readString(kept)).filter(problem -> !problem.isEmpty());
  }

  /** Runs a test under the detector. Its data races do not count. */
  Optional<String> runDetected(JtregTest test) throws IOException, InterruptedException {
    return launch(Jdk.running().home(), test, "run", List.of(agentWith("quiet")), RUN_LIMIT);
  }

  /** Explores a test as a program. A suspected failure fails no build, and so does not count. */
  Optional<String> runExplored(JtregTest test) throws IOException, InterruptedException {
    Path report = workOf(test, "explore").resolveSibling("explore.json");
    Files.deleteIfExists(report);
    String flag = agentWith(EXPLORE + ",json=" + report);
    Optional<String> problem =
        launch(Jdk.running().home(), test, "explore", List.of(flag), EXPLORE_LIMIT);
    if (problem.isPresent() || !Files.exists(report)) {
      return problem.or(() -> Optional.of("it wrote no report"));
    }
    Exploration result = JsonInput.read(report).exploration();
    if (result.tests().stream().noneMatch(ExploredTest::isExplored)) {
      return Optional.of(
          "not explored: " + result.tests().stream().map(ExploredTest::reason).toList());
    }
    return result.failures().stream()
        .filter(failure -> !failure.suspected())
        .map(failure -> failure.message() + " at " + failure.location())
        .findFirst();
  }

  /** Runs a compiled test on another JDK, and returns the problem that only the detector causes. */
  Optional<String> runDetectedOn(Path home, JtregTest test)
      throws IOException, InterruptedException {
    return launch(home, test, "other-plain", List.of(), PLAIN_LIMIT).isPresent()
        ? Optional.empty()
        : launch(home, test, "other-run", List.of(agentWith("quiet")), RUN_LIMIT);
  }

  private String agentWith(String options) {
    return "-javaagent:" + agent + "=" + options + ",cacheDir=" + directory.resolve("cache");
  }

  private Path classesOf(JtregTest test) {
    return directory.resolve("classes").resolve(test.unit());
  }

  private Path workOf(JtregTest test, String run) {
    return directory.resolve("runs").resolve(test.name()).resolve(run);
  }

  /** Compiles a test, and rejects it if any file that the compiler has read names another host. */
  private Optional<String> compile(JtregTest test) throws IOException {
    Path classes = Files.createDirectories(classesOf(test));
    boolean shared = !test.unit().equals(test.name());
    List<Path> read = new ArrayList<>(List.of(test.source()));
    List<String> options = new ArrayList<>(test.exports());
    options.addAll(List.of("-g", "-nowarn", "-proc:none", "-d", classes.toString()));
    options.addAll(List.of("-sourcepath", join(test.sourcePath().stream())));
    options.addAll(
        List.of(
            "-cp",
            join(Stream.concat(Stream.of(junit()), Stream.of(classes).filter(c -> shared)))));
    JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files =
        javac.getStandardFileManager(null, null, StandardCharsets.ISO_8859_1)) {
      List<Path> sources = Stream.concat(read.stream(), test.built().stream()).distinct().toList();
      JavacTask task =
          (JavacTask)
              javac.getTask(
                  Writer.nullWriter(),
                  files,
                  null,
                  options,
                  null,
                  files.getJavaFileObjectsFromPaths(sources));
      task.addTaskListener(
          new TaskListener() {
            @Override
            public void finished(TaskEvent event) {
              if (event.getKind() == TaskEvent.Kind.PARSE) {
                read.add(files.asPath(event.getSourceFile()));
              }
            }
          });
      if (!task.call()) {
        return Optional.of("it does not compile on its own");
      }
    }
    for (Path file : read) {
      Optional<String> host =
          HostNames.firstIn(Files.readString(file, StandardCharsets.ISO_8859_1));
      if (host.isPresent()) {
        return Optional.of("it names another host in " + file.getFileName() + ": " + host.get());
      }
    }
    return Optional.empty();
  }

  private Path junit() {
    Path jars = Artifacts.fetch(List.of("junit:junit:4.13.2"), directory.resolve("junit"));
    return jars.resolve("junit-4.13.2.jar");
  }

  private static String join(Stream<Path> paths) {
    return paths.map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }

  private Optional<String> launch(
      Path home, JtregTest test, String run, List<String> flags, Duration limit)
      throws IOException, InterruptedException {
    Path work = workOf(test, run);
    deleteTree(work);
    Files.createDirectories(work);
    Path classes = work.resolveSibling(run + "-classes"); // Some tests move their class files.
    copyTree(classesOf(test), classes);
    Path log = work.resolveSibling(run + ".log");
    ProcessBuilder builder =
        new ProcessBuilder(isolated(commandOf(home, test, work, classes, flags), flags.isEmpty()));
    builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
    builder.directory(work.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
    Process process = builder.start();
    process.getOutputStream().close();
    boolean ended = process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    int status = process.destroyForcibly().waitFor();
    deleteTree(work);
    deleteTree(classes);
    if (!ended) {
      return Optional.of("it did not end within " + limit.toSeconds() + " s");
    }
    return status == 0 ? Optional.empty() : Optional.of("it ended with status " + status);
  }

  private List<String> commandOf(
      Path home, JtregTest test, Path work, Path classes, List<String> flags) {
    List<String> command = new ArrayList<>(List.of(home.resolve("bin/java").toString()));
    command.addAll(
        List.of(
            "-ea", "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
    command.addAll(flags);
    command.add("-Djava.io.tmpdir=" + work);
    command.add("-Duser.home=" + work);
    command.add("-Dtest.src=" + test.source().getParent());
    command.add("-Dtest.classes=" + classes);
    command.add("-Dtest.class.path=" + classes);
    command.add("-Dtest.jdk=" + home);
    command.add("-Dseed=1");
    command.addAll(List.of("-cp", join(Stream.of(classes, test.source().getParent(), junit()))));
    command.addAll(test.exports());
    command.addAll(test.command());
    return command;
  }

  private static List<String> isolated(List<String> command, boolean plain) {
    List<String> words = new ArrayList<>();
    if (plain) {
      String limit = "ulimit -t " + PLAIN_PROCESSOR_SECONDS;
      words.addAll(List.of("sh", "-c", limit + "; exec \"$@\"", "sh"));
    }
    words.addAll(command);
    return LoopbackOnly.wrap(words);
  }

  private static void copyTree(Path from, Path to) throws IOException {
    deleteTree(to);
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }

  private static void deleteTree(Path tree) throws IOException {
    if (Files.exists(tree)) {
      try (Stream<Path> files = Files.walk(tree)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.deleteIfExists(file);
        }
      }
    }
  }
}
