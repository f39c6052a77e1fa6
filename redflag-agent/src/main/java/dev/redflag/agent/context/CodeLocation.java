package dev.redflag.agent.context;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a class was loaded from.
 *
 * @param path the directory or jar; null if the class has none, or it is inside another jar
 * @param jar the file name of the jar if the class belongs to a dependency; null if it belongs to
 *     the project
 */
record CodeLocation(@Nullable Path path, @Nullable String jar) {
  /** A class without a known location counts as the project's, so that its races are not lost. */
  static final CodeLocation UNKNOWN = new CodeLocation(null, null);

  /**
   * Classifies a directory or jar. Directories belong to the project, and so do the jars that Maven
   * and Gradle have built.
   *
   * @param projectCode more jars, or directories of jars, that belong to the project
   */
  static CodeLocation of(Path path, List<Path> projectCode) {
    Path name = path.getFileName();
    Path parent = path.getParent();
    boolean project =
        name == null
            || !name.toString().endsWith(".jar")
            || (parent != null && (parent.endsWith("target") || parent.endsWith("build/libs")))
            || projectCode.stream().anyMatch(path::startsWith);
    return new CodeLocation(path, project ? null : String.valueOf(name));
  }

  boolean isProject() {
    return jar == null;
  }

  /** Returns the name of the directory that holds the build output, or null if there is none. */
  @Nullable String module() {
    for (Path at = path; at != null; at = at.getParent()) {
      Path module = at.getParent();
      if ((at.endsWith("target") || at.endsWith("build"))
          && module != null
          && module.getFileName() != null) {
        return module.getFileName().toString();
      }
    }
    return null;
  }
}
