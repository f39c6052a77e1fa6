package dev.redflag.report.source;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The repository that holds the sources. Code scanning needs paths relative to its root. */
@NullMarked
public final class Repository {
  private static final List<String> BUILD_FILES =
      List.of("pom.xml", "build.gradle.kts", "build.gradle");

  private final Path project;
  private final List<Path> sourceRoots;

  /** A line in a file of the repository. */
  public record Line(String path, int number) {}

  /**
   * Describes the repository of some sources.
   *
   * @param project the directory that stands for the root if the sources are not in a Git work tree
   */
  Repository(Path project, List<Path> sourceRoots) {
    this.project = project.toAbsolutePath().normalize();
    this.sourceRoots = sourceRoots;
  }

  /** Returns true if a directory has a Maven or Gradle build file. */
  public static boolean hasBuildFile(Path directory) {
    return BUILD_FILES.stream().anyMatch(name -> Files.isRegularFile(directory.resolve(name)));
  }

  /** Returns the path of a file below a source root, relative to the repository, with slashes. */
  String pathOf(Path file, Path sourceRoot) {
    Path relative = rootOf(sourceRoot).relativize(file.toAbsolutePath().normalize());
    return relative.toString().replace('\\', '/');
  }

  private Path rootOf(Path sourceRoot) {
    Path directory = sourceRoot.toAbsolutePath().normalize();
    for (Path at = directory; at != null; at = at.getParent()) {
      if (Files.exists(at.resolve(".git"))) {
        return at;
      }
    }
    return directory.startsWith(project) ? project : directory;
  }

  /**
   * Returns the line of a build file that declares a dependency. For a transitive dependency it is
   * the first line of the outermost build file. Returns null if there is no build file.
   */
  @Nullable Line declarationOf(String jar) {
    String artifact = jar.replaceFirst("(-\\d.*)?\\.jar$", "");
    Line outermost = null;
    for (Path file : buildFiles()) {
      String path = pathOf(file, file.resolveSibling("."));
      List<String> lines = linesOf(file);
      for (int i = 0; i < lines.size(); i++) {
        String line = lines.get(i);
        if (line.contains(">" + artifact + "<")
            || line.matches(".*:\\Q" + artifact + "\\E[:'\"].*")) {
          return new Line(path, i + 1);
        }
      }
      if (outermost == null || path.length() < outermost.path().length()) {
        outermost = new Line(path, 1);
      }
    }
    return outermost;
  }

  private List<Path> buildFiles() {
    Set<Path> directories = new LinkedHashSet<>();
    for (Path sourceRoot : sourceRoots) {
      Path root = rootOf(sourceRoot);
      for (Path at = sourceRoot.toAbsolutePath().normalize();
          at != null && at.startsWith(root);
          at = at.getParent()) {
        directories.add(at);
      }
    }
    List<Path> files = new ArrayList<>();
    for (Path directory : directories) {
      BUILD_FILES.stream().map(directory::resolve).filter(Files::isRegularFile).forEach(files::add);
    }
    return files;
  }

  private static List<String> linesOf(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList();
    } catch (IOException e) {
      return List.of();
    }
  }
}
