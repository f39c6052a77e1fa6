package dev.redflag.benchmarks.drive.suites;

import dev.redflag.benchmarks.Directories;
import dev.redflag.benchmarks.suites.SuiteMain;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * A suite, laid out as after its own build: its classes and tests in directories, and its
 * dependencies in jars.
 */
public record SuiteDirectory(PublicSuite suite, Path path) {
  private static final String CLASSES = "target/classes";
  private static final String TEST_CLASSES = "target/test-classes";

  /** Downloads and unpacks a suite below the benchmark module, unless that was done before. */
  static SuiteDirectory prepare(PublicSuite suite, Path module)
      throws IOException, InterruptedException {
    Path pom = module.resolve("src/suites/pom.xml").toAbsolutePath();
    Path path = module.resolve("target/suites").resolve(suite.label()).toAbsolutePath();
    SuiteDirectory directory = new SuiteDirectory(suite, path);
    Path done = path.resolve("prepared");
    if (!Files.exists(done) || Files.mismatch(pom, done) >= 0) {
      Directories.delete(path);
      download(pom, suite.label(), path);
      if (suite.jar() != null) {
        directory.unpack(suite.jar() + ".jar", CLASSES);
        directory.unpack(suite.jar() + "-tests.jar", TEST_CLASSES, "src/test/resources");
      }
      try (Stream<Path> jars = Files.list(path.resolve("lib"))) {
        for (Path jar : jars.filter(file -> file.toString().endsWith("-runtime.jar")).toList()) {
          Files.move(jar, directory.jacoco());
        }
      }
      Files.copy(pom, done);
    }
    if (suite.jar() == null) {
      Path sources = pom.resolveSibling(suite.label());
      directory.compile(sources.resolve("main"), CLASSES);
      directory.compile(sources.resolve("test"), TEST_CLASSES);
    }
    copyLauncher(path);
    return directory;
  }

  Path jacoco() {
    return path.resolve("jacocoagent.jar");
  }

  /** Returns the arguments of a JVM that runs the tests and writes their outcomes to a file. */
  List<String> arguments(Path outcomes) throws IOException {

    return List.of(
        "-ea",
        "-cp",
        classPath(),
        SuiteMain.class.getName(),
        TEST_CLASSES,
        suite.testClasses(),
        outcomes.toString());
  }

  private String classPath() throws IOException {
    List<Path> entries = new ArrayList<>();
    Stream.of(TEST_CLASSES, CLASSES, "launcher").map(path::resolve).forEach(entries::add);
    try (Stream<Path> jars = Files.list(path.resolve("lib"))) {
      jars.sorted().forEach(entries::add);
    }
    return entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }

  private void compile(Path sources, String target) throws IOException {
    List<String> arguments =
        new ArrayList<>(List.of("-parameters", "-proc:none", "-cp", classPath()));
    arguments.addAll(List.of("-d", path.resolve(target).toString()));
    try (Stream<Path> files = Files.list(sources)) {
      files.map(Path::toString).forEach(arguments::add);
    }
    if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new))
        != 0) {
      throw new IOException("the sources in " + sources + " do not compile");
    }
  }

  /** Copies the jars of a profile to the directory {@code lib} below a path. */
  static void download(Path pom, String profile, Path path)
      throws IOException, InterruptedException {
    Path log = Files.createDirectories(path).resolve("maven.log");
    Process maven =
        new ProcessBuilder(
                "mvn",
                "-q",
                "-B",
                "-f",
                pom.toString(),
                "-P" + profile,
                "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies",
                "-DoutputDirectory=" + path.resolve("lib"),
                "-DincludeScope=runtime")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    if (maven.waitFor() != 0) {
      throw new IOException("Maven could not download the suite; see " + log);
    }
  }

  /** Replaces a jar by directories. Some tests read their resources from the source tree. */
  private void unpack(String name, String... targets) throws IOException {
    Path jar = path.resolve("lib").resolve(name);
    try (FileSystem zip = FileSystems.newFileSystem(jar);
        Stream<Path> files = Files.walk(zip.getPath("/"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        for (String target : targets) {
          Path copy = path.resolve(target).resolve(file.toString().substring(1));
          Files.createDirectories(copy.getParent());
          Files.copy(file, copy);
        }
      }
    }
    Files.delete(jar);
  }

  /** Copies the main class alone, so that the suite does not see the benchmark's resources. */
  public static void copyLauncher(Path path) throws IOException {
    for (Class<?> type : SuiteMain.class.getNestMembers()) {
      String name = type.getName().replace('.', '/') + ".class";
      Path copy = path.resolve("launcher").resolve(name);
      Files.createDirectories(copy.getParent());
      try (InputStream bytes = SuiteMain.class.getResourceAsStream("/" + name)) {
        Files.copy(bytes, copy, StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }
}
