package dev.redflag.agent.context;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a class was loaded from.
 *
 * @param path the directory or jar; null if the class has none, or it is inside another jar
 * @param jar the file name of the jar if the class belongs to a dependency; null if it belongs to
 *     the project
 */
public record CodeLocation(@Nullable Path path, @Nullable String jar) {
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

  /** Classifies the source of the classes of a protection domain. */
  public static CodeLocation of(ProtectionDomain domain, List<Path> projectCode) {
    CodeSource source = domain.getCodeSource();
    URL url = source == null ? null : source.getLocation();
    if (url == null) {
      return UNKNOWN;
    }
    if (url.getProtocol().equals("file")) {
      return of(canonical(fileOf(url)), projectCode);
    }
    String nested = url.getPath().replaceAll("[!/]+$", "");
    String name = nested.substring(nested.lastIndexOf('/') + 1);
    return name.endsWith(".jar") ? new CodeLocation(null, name) : UNKNOWN;
  }

  private static File fileOf(URL url) {
    try {
      return new File(url.toURI());
    } catch (URISyntaxException | IllegalArgumentException e) {
      return new File(url.getPath()); // File.toURL does not escape spaces
    }
  }

  static Path canonical(File file) {
    try {
      return file.getCanonicalFile().toPath();
    } catch (IOException e) {
      return file.getAbsoluteFile().toPath();
    }
  }

  /** Returns whether the code belongs to the project. */
  public boolean isProject() {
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
