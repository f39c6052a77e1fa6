package dev.redflag.agent.context;

import dev.redflag.agent.options.BuildLayout;
import dev.redflag.analysis.finding.GeneratedNames;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the directory or jar of a class whose protection domain does not name it, because a
 * framework has defined the class from bytes. It calls no class loader, and uses no lambdas, so a
 * transformer can use it.
 */
final class ClassSearch {
  /** A class that is not the project's, but is in no known jar either. */
  private static final CodeLocation UNKNOWN_JAR =
      new CodeLocation(null, "unknown-jar", null, false);

  private ClassSearch() {}

  /**
   * Returns the location of a class.
   *
   * @param declared the location that its protection domain names
   */
  static CodeLocation locate(
      String className, CodeLocation declared, List<BuildLayout.Output> outputs) {
    String file = fileOf(className);
    Path path = declared.path();
    try {
      if (!declared.isProject() || (path != null && mayHold(path.toFile(), file))) {
        return declared;
      }
      String userFile = fileOf(GeneratedNames.userClass(className));
      if (path != null && !userFile.equals(file) && mayHold(path.toFile(), userFile)) {
        return declared;
      }
      CodeLocation found = search(userFile, outputs);
      return found == null ? declared : found;
    } catch (SecurityException e) {
      return declared;
    }
  }

  /** Returns true if a class loader of the JDK has named the file of a class. */
  static boolean isTrusted(CodeLocation declared, @Nullable ClassLoader loader) {
    return declared.path() != null
        && (loader == null || loader.getClass().getClassLoader() == null);
  }

  /** A class that has no file at all was generated, and belongs to the owner of its package. */
  private static @Nullable CodeLocation search(String file, List<BuildLayout.Output> outputs) {
    List<File> roots = new ArrayList<>();
    boolean knowsWholeProject = false;
    for (BuildLayout.Output output : outputs) {
      roots.add(output.path().toFile());
      knowsWholeProject |= output.module() != null;
    }
    roots.addAll(KnownRoots.all());
    for (File root : roots) {
      if (KnownRoots.holdsFile(root, file)) {
        return CodeLocation.of(CodeLocation.canonical(root), outputs);
      }
    }
    String directory = KnownRoots.directoryOf(file);
    if (directory.isEmpty()) {
      return null;
    }
    CodeLocation library = knowsWholeProject ? UNKNOWN_JAR : null;
    for (File root : roots) {
      if (KnownRoots.holdsPackage(root, directory)) {
        CodeLocation owner = CodeLocation.of(CodeLocation.canonical(root), outputs);
        if (owner.isProject()) {
          return null;
        }
        library = (library == null || library.path() == null) ? owner : library;
      }
    }
    return library;
  }

  /** Any other code source than a directory or a jar, such as a script, is taken at its word. */
  private static boolean mayHold(File root, String file) {
    return KnownRoots.holdsFile(root, file) || (root.isFile() && !root.getName().endsWith(".jar"));
  }

  private static String fileOf(String className) {
    return className.replace('.', '/').concat(".class");
  }
}
