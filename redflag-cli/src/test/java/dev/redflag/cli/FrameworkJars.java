package dev.redflag.cli;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** The jars of the test frameworks that the build has copied for the integration tests. */
public final class FrameworkJars {
  private FrameworkJars() {}

  /** Returns the class path of these frameworks. */
  public static String of(String... frameworks) throws IOException {
    StringJoiner entries = new StringJoiner(File.pathSeparator);
    for (String name : frameworks) {
      try (Stream<Path> jars = Files.list(Path.of("target/frameworks", name).toAbsolutePath())) {
        jars.forEach(jar -> entries.add(jar.toString()));
      }
    }
    return entries.toString();
  }
}
