package dev.redflag.agent.sharing;

import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.run.Notice;
import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.roles.SharedByDesign;
import dev.redflag.instrument.sharing.ClassSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Reads the classes of the project that no test has loaded. */
final class UnloadedClasses {
  private final SharedByDesign design;
  private final List<ClassSummary> found = new ArrayList<>();

  private UnloadedClasses(SharedByDesign design) {
    this.design = design;
  }

  /**
   * Returns the classes of a directory or a jar whose names are wanted, as far as they can be read.
   */
  static List<ClassSummary> in(Path root, SharedByDesign design, Predicate<String> wanted) {
    UnloadedClasses reader = new UnloadedClasses(design);
    try {
      new ClassFiles.OfRoot(root.toFile()).forEachClass(wanted, reader::add);
    } catch (IOException e) {
      RunNotices.add(
          Notice.Kind.WARNING,
          "the list of classes that were never shared lacks some of '" + root + "' (" + e + ").");
    }
    return reader.found;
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
