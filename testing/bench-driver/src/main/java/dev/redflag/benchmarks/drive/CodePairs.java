package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.Directories;
import dev.redflag.benchmarks.Kernel;
import dev.redflag.benchmarks.Kernels;
import dev.redflag.benchmarks.Size;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javax.tools.ToolProvider;

/**
 * All pairs of accesses that may race in the code of one program, by {@code redflag pairs}. It is
 * given a main class for that program alone, since the benchmarks' own reaches all of them, and,
 * for what is reached by reflection, the classes that a run of it loads, with the jars that they
 * are from.
 */
public final class CodePairs {
  private static final String MAIN = "OneProgram";
  private static final String SOURCE_OF_CLASS = " source: file:";

  /** The most that a run, or the analysis of its code, may take. */
  private static final int SECONDS = 600;

  private static final String SOURCE =
      """
      final class %s {
        public static void main(String[] args) throws Exception {
          %s program = new %s();
          program.setUp(%s.%s);
          program.run(%d);
          program.validate();
          program.close();
          System.exit(0);
        }
      }
      """;

  /** A main class without accesses. */
  public static final String EMPTY =
      "class " + MAIN + " { public static void main(String[] a) {} }";

  private CodePairs() {}

  /** The file of pairs of a program; it is kept until something is built anew. */
  public static Path file(BenchOptions options, Path root, String program)
      throws IOException, InterruptedException, UsageException, Fork.FailedException {
    Path target = root.resolve("testing/benchmarks/target");
    Path built = target.resolve("bench-built");
    Path file = target.resolve("pairs").resolve(program + "-" + options.size().label() + ".pairs");
    boolean fresh =
        Files.exists(file)
            && Files.exists(built)
            && Files.getLastModifiedTime(file).compareTo(Files.getLastModifiedTime(built)) > 0;
    if (!fresh) {
      write(options, root, source(options, program), file, SECONDS);
    }
    return file;
  }

  /** Writes the file of pairs of a main class, with further flags of {@code redflag pairs}. */
  public static Fork write(
      BenchOptions options, Path root, String source, Path file, int seconds, String... flags)
      throws IOException, InterruptedException, UsageException, Fork.FailedException {
    Path command = root.resolve("redflag-cli/target/redflag-cli.jar");
    if (!Files.isRegularFile(command)) {
      throw new UsageException(
          UsageException.UNAVAILABLE, "there is no command at " + command + "; build it");
    }
    Path directory = Files.createTempDirectory("redflag-bench");
    try {
      compile(source, directory);
      Path loaded = directory.resolve("loaded");
      String all = directory + File.pathSeparator + System.getProperty("java.class.path");
      Fork.exec(
          List.of(options.java(), "-Xlog:class+load:file=" + loaded, "-cp", all, MAIN), seconds);
      Files.createDirectories(file.getParent());
      List<String> pairs =
          new ArrayList<>(List.of(options.java(), "-jar", command.toString(), "pairs"));
      pairs.addAll(List.of(flags));
      pairs.addAll(
          List.of("-cp", String.join(File.pathSeparator, entries(Files.readAllLines(loaded)))));
      pairs.addAll(List.of("--loaded", loaded.toString(), "-o", file.toString(), MAIN));
      return Fork.exec(pairs, seconds);
    } finally {
      Directories.delete(directory);
    }
  }

  /** The folders and jars that classes were loaded from, as the JVM logs it. */
  static List<String> entries(List<String> log) {
    Set<String> entries = new LinkedHashSet<>();
    for (String line : log) {
      int source = line.indexOf(SOURCE_OF_CLASS);
      if (source >= 0) {
        entries.add(Path.of(line.substring(source + SOURCE_OF_CLASS.length()).strip()).toString());
      }
    }
    return List.copyOf(entries);
  }

  /** A main class that runs the program as a window does. */
  public static String source(BenchOptions options, String program) {
    return SOURCE.formatted(
        MAIN,
        Kernel.class.getName(),
        Kernels.named(program).getClass().getName(),
        Size.class.getName(),
        options.size().name(),
        options.threads());
  }

  private static void compile(String source, Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve(MAIN + ".java"), source);
    String classPath = System.getProperty("java.class.path");
    String[] args = {"-proc:none", "-cp", classPath, "-d", directory.toString(), file.toString()};
    if (ToolProvider.getSystemJavaCompiler().run(null, null, null, args) != 0) {
      throw new IOException("the main class of a program was not compiled");
    }
  }
}
