package dev.redflag.scan;

import dev.redflag.scan.change.Diff;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What to scan. Patterns are separated by colons.
 *
 * @param paths the class directories and jars, which form one program
 * @param classPath its dependencies, of which only annotations and supertypes are read
 * @param threadSafe patterns of more classes that are meant to be shared
 * @param includes patterns of the classes whose accesses are checked; empty for all
 * @param excludes patterns of the classes and files that are not checked
 * @param diff null unless only the candidates of a change are wanted
 */
public record ScanRequest(
    List<Path> paths,
    List<Path> classPath,
    String threadSafe,
    String includes,
    String excludes,
    @Nullable Diff diff) {
  /** Creates a request for all candidates. */
  public ScanRequest(
      List<Path> paths, List<Path> classPath, String threadSafe, String includes, String excludes) {
    this(paths, classPath, threadSafe, includes, excludes, null);
  }

  public ScanRequest {
    paths = List.copyOf(paths);
    classPath = List.copyOf(classPath);
  }
}
