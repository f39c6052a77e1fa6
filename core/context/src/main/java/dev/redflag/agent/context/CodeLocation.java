package dev.redflag.agent.context;

import dev.redflag.agent.options.BuildLayout;
import java.io.File;
import java.io.IOException;
import java.net.JarURLConnection;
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
 * @param module the build module that the code belongs to, if that is known
 * @param test whether it is the project's test code
 */
public record CodeLocation(
    @Nullable Path path, @Nullable String jar, @Nullable String module, boolean test) {
  /** Where Maven and Gradle put test classes, for a run without a build plugin. */
  private static final String TEST_OUTPUT =
      ".*/(test-classes|classes/[^/]+/(test|[^/]*Test|testFixtures))";

  /** A class without a known location counts as the project's, so that its races are not lost. */
  static final CodeLocation UNKNOWN = new CodeLocation(null, null, null, false);

  /**
   * Classifies a directory or jar by the innermost output that contains it. Of the other code,
   * directories belong to the project, and so do the jars that Maven and Gradle have built.
   */
  static CodeLocation of(Path path, List<BuildLayout.Output> outputs) {
    BuildLayout.Output known = null;
    for (BuildLayout.Output output : outputs) {
      if (path.startsWith(output.path())
          && (known == null || output.path().getNameCount() > known.path().getNameCount())) {
        known = output;
      }
    }
    boolean looksLikeTests = path.toString().replace('\\', '/').matches(TEST_OUTPUT);
    if (known != null) {
      String module = known.module() == null ? moduleOf(path) : known.module();
      boolean test = known.test() || (looksLikeTests && !path.equals(known.path()));
      return new CodeLocation(path, null, module, test);
    }
    Path name = path.getFileName();
    Path parent = path.getParent();
    boolean project =
        name == null
            || !name.toString().endsWith(".jar")
            || (parent != null && (parent.endsWith("target") || parent.endsWith("build/libs")));
    return new CodeLocation(
        path, project ? null : String.valueOf(name), moduleOf(path), looksLikeTests);
  }

  /** Classifies the source of the classes of a protection domain, given the project's outputs. */
  public static CodeLocation among(ProtectionDomain domain, List<BuildLayout.Output> outputs) {
    CodeSource source = domain.getCodeSource();
    URL url = source == null ? null : source.getLocation();
    if (url == null) {
      return UNKNOWN;
    }
    if (url.getProtocol().equals("file")) {
      return of(canonical(fileOf(url)), outputs);
    }
    String nested = url.getPath().replaceAll("[!/]+$", "");
    String name = nested.substring(nested.lastIndexOf('/') + 1);
    return name.endsWith(".jar") ? new CodeLocation(null, name, null, false) : UNKNOWN;
  }

  /** Classifies the jar that holds a resource. Any other resource has an unknown location. */
  public static CodeLocation ofResource(URL resource, List<BuildLayout.Output> outputs) {
    try {
      return (resource.getProtocol().equals("jar")
              && resource.openConnection() instanceof JarURLConnection jar)
          ? of(canonical(fileOf(jar.getJarFileURL())), outputs)
          : UNKNOWN;
    } catch (IOException e) {
      return UNKNOWN;
    }
  }

  /** Returns the file that a URL with the protocol "file" names. */
  public static File fileOf(URL url) {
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
  private static @Nullable String moduleOf(Path path) {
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
