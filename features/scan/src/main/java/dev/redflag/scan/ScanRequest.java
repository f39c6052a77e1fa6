package dev.redflag.scan;

import java.nio.file.Path;
import java.util.List;

/**
 * What to scan. Patterns are separated by colons.
 *
 * @param paths the class directories and jars, which form one program
 * @param classPath its dependencies, of which only annotations and supertypes are read
 * @param threadSafe patterns of more classes that are meant to be shared
 * @param includes patterns of the classes whose accesses are checked; empty for all
 * @param excludes patterns of the classes and files that are not checked
 */
public record ScanRequest(
    List<Path> paths, List<Path> classPath, String threadSafe, String includes, String excludes) {
  public ScanRequest {
    paths = List.copyOf(paths);
    classPath = List.copyOf(classPath);
  }
}
