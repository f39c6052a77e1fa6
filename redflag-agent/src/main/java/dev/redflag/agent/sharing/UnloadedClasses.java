package dev.redflag.agent.sharing;

import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.run.Notice;
import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.sharing.ClassSummary;
import dev.redflag.instrument.sharing.SharedByDesign;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** Reads the classes of the project that no test has loaded. */
final class UnloadedClasses {
  /** A class path may name a directory that holds much more than classes. */
  private static final int MAX_FILES = 100_000;

  private final SharedByDesign design;
  private final Predicate<String> wanted;
  private final List<ClassSummary> found = new ArrayList<>();

  private UnloadedClasses(SharedByDesign design, Predicate<String> wanted) {
    this.design = design;
    this.wanted = wanted;
  }

  /**
   * Returns the classes of a directory or a jar whose names are wanted, as far as they can be read.
   */
  static List<ClassSummary> in(Path root, SharedByDesign design, Predicate<String> wanted) {
    UnloadedClasses reader = new UnloadedClasses(design, wanted);
    try {
      if (Files.isDirectory(root)) {
        reader.readDirectory(root);
      } else if (root.toString().endsWith(".jar")) {
        reader.readJar(root);
      }
    } catch (IOException | UncheckedIOException e) {
      RunNotices.add(
          Notice.Kind.WARNING,
          "the list of classes that were never shared lacks some of '" + root + "' (" + e + ").");
    }
    return reader.found;
  }

  private void readDirectory(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.limit(MAX_FILES).toList()) {
        String name = wantedName(root.relativize(file).toString().replace(File.separatorChar, '/'));
        if (name != null) {
          add(name, Files.readAllBytes(file));
        }
      }
    }
  }

  private void readJar(Path root) throws IOException {
    try (ZipFile jar = new ZipFile(root.toFile())) {
      for (ZipEntry entry : Collections.list(jar.entries())) {
        String name = wantedName(entry.getName());
        if (name != null) {
          add(name, jar.getInputStream(entry).readAllBytes());
        }
      }
    }
  }

  private @Nullable String wantedName(String file) {
    if (!file.endsWith(".class") || file.contains("-")) { // as in META-INF and package-info
      return null;
    }
    String name = file.substring(0, file.length() - ".class".length()).replace('/', '.');
    return wanted.test(name) ? name : null;
  }

  private void add(String name, byte[] bytes) {
    try {
      ClassSummary summary = ClassSummary.of(new RecordedMethod.Reader(bytes), design);
      if (summary.name().equals(name)) {
        found.add(summary);
      }
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      // No JVM could load this file either.
    }
  }
}
