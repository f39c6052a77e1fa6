package dev.redflag.it;

import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Jdk;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** JVMs with the benchmark programs, and their libraries, on the class path. */
final class BenchmarkJvm {
  private static final Path BENCHMARKS = Path.of("../benchmarks/target");

  private BenchmarkJvm() {}

  /** Returns a JVM for the driver, which needs the JDK of the build. */
  static ForkedJvm ofDriver() throws IOException {
    return of(Jdk.running())
        .classPath(Path.of("../bench-driver/target/classes"))
        .option("-Dredflag.root=../..");
  }

  static ForkedJvm of(Jdk jdk) throws IOException {
    String libraries = Files.readString(BENCHMARKS.resolve("classpath")).strip();
    return ForkedJvm.of(jdk)
        .classPath(BENCHMARKS.resolve("classes"))
        .classPath(
            Arrays.stream(libraries.split(File.pathSeparator)).map(Path::of).toArray(Path[]::new));
  }
}
