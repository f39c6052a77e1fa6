package dev.redflag.maven;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.Plugin;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * Collects a module's options from its properties, the plugin's configuration and the command line.
 * Maven ignores a misspelt name; here it is passed on, so that it fails the build.
 */
final class Settings {
  private static final String PREFIX = "redflag.";

  /** Properties with our prefix that are not options. */
  private static final Set<String> NOT_OPTIONS = Set.of("skip", "version", "argLine");

  private Settings() {}

  /**
   * Returns the options by name. Later entries override earlier ones.
   *
   * @param configured the values of the plugin's declared parameters
   */
  static Map<String, String> merge(
      Map<String, String> configured,
      MavenSession session,
      MavenProject project,
      MojoExecution execution)
      throws BuildException {
    Map<String, String> given = new LinkedHashMap<>();
    for (String key : project.getProperties().stringPropertyNames()) {
      if (key.startsWith(PREFIX) && BuildOptions.isOption(key.substring(PREFIX.length()))) {
        given.put(key.substring(PREFIX.length()), project.getProperties().getProperty(key));
      }
    }
    given.putAll(configured);
    addUndeclared(given, project, execution);
    for (String key : session.getUserProperties().stringPropertyNames()) {
      String name = key.substring(key.startsWith(PREFIX) ? PREFIX.length() : 0);
      if (key.startsWith(PREFIX)
          && !NOT_OPTIONS.contains(name)
          && (BuildOptions.isOption(name) || !isUsedByPom(key, session))) {
        given.remove(name);
        given.put(name, session.getUserProperties().getProperty(key));
      }
    }
    return given;
  }

  /** Adds the elements of the configuration for which the goal declares no parameter. */
  private static void addUndeclared(
      Map<String, String> given, MavenProject project, MojoExecution execution) {
    Plugin plugin = project.getPlugin(execution.getGroupId() + ":" + execution.getArtifactId());
    if (plugin == null) {
      return;
    }
    List<Object> configurations = new ArrayList<>();
    configurations.add(plugin.getConfiguration());
    plugin.getExecutions().stream()
        .filter(declared -> declared.getId().equals(execution.getExecutionId()))
        .forEach(declared -> configurations.add(declared.getConfiguration()));
    for (Object configuration : configurations) {
      if (configuration instanceof Xpp3Dom dom) {
        for (Xpp3Dom element : dom.getChildren()) {
          if (!execution.getMojoDescriptor().getParameterMap().containsKey(element.getName())) {
            given.put(element.getName(), element.getValue() == null ? "" : element.getValue());
          }
        }
      }
    }
  }

  /** Returns true if the project has its own use for a property that starts with our prefix. */
  private static boolean isUsedByPom(String key, MavenSession session) throws BuildException {
    for (MavenProject module : session.getProjects()) {
      for (MavenProject at = module; at != null && at.getFile() != null; at = at.getParent()) {
        try {
          String pom =
              new String(Files.readAllBytes(at.getFile().toPath()), StandardCharsets.ISO_8859_1);
          if (pom.contains("${" + key + "}")) {
            return true;
          }
        } catch (IOException e) {
          throw new BuildException("Redflag cannot read '" + at.getFile() + "'", e);
        }
      }
    }
    return false;
  }

  /** Returns the module's directory, and those of the enclosing projects, the outermost last. */
  static List<Path> directories(MavenProject project) {
    List<Path> directories = new ArrayList<>();
    Path directory = project.getBasedir().toPath().toAbsolutePath().normalize();
    directories.add(directory);
    for (MavenProject parent = project.getParent();
        parent != null && parent.getBasedir() != null;
        parent = parent.getParent()) {
      // A parent POM may also lie beside the project, which it then does not enclose.
      Path above = parent.getBasedir().toPath().toAbsolutePath().normalize();
      if (directory.startsWith(above)) {
        directories.add(above);
      }
    }
    // An aggregator need not be the parent of its modules.
    for (Path above = directory.getParent();
        above != null && Files.exists(above.resolve("pom.xml"));
        above = above.getParent()) {
      directories.remove(above);
      directories.add(above);
    }
    return directories;
  }
}
