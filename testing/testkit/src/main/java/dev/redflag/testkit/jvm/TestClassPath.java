package dev.redflag.testkit.jvm;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Class paths for forked JVMs that run JUnit tests. */
@NullMarked
public final class TestClassPath {
  private TestClassPath() {}

  /** Returns the module's test classes, JUnit and Gson, but none of Redflag's own modules. */
  public static Path[] withJunit() {
    Stream<Path> jars =
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .map(Path::of)
            .filter(
                jar ->
                    String.valueOf(jar.getFileName())
                        .matches("(junit|opentest4j|apiguardian|gson)-.*\\.jar"));
    return Stream.concat(Stream.of(Path.of("target/test-classes")), jars).toArray(Path[]::new);
  }
}
