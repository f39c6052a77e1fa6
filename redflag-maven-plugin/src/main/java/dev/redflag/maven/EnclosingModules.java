package dev.redflag.maven;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.maven.model.Model;
import org.apache.maven.model.io.xpp3.MavenXpp3Reader;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.pull.XmlPullParserException;

/**
 * Lists the modules of the enclosing projects. Maven does not load them for a build in one module.
 */
final class EnclosingModules {
  private EnclosingModules() {}

  /** Returns {@code groupId:artifactId} of each module in and around a project. */
  static Set<String> of(MavenProject project) {
    Set<String> ids = new HashSet<>();
    Set<Path> seen = new HashSet<>();
    Settings.directories(project).forEach(directory -> collect(directory, ids, seen));
    return ids;
  }

  private static void collect(Path module, Set<String> ids, Set<Path> seen) {
    Path pom = (Files.isDirectory(module) ? module.resolve("pom.xml") : module).normalize();
    if (!seen.add(pom)) {
      return;
    }
    Model model;
    try (InputStream in = Files.newInputStream(pom)) {
      model = new MavenXpp3Reader().read(in, false);
    } catch (IOException | XmlPullParserException e) {
      return; // a module that Maven could not build either
    }
    boolean inherits = model.getGroupId() == null && model.getParent() != null;
    ids.add(
        (inherits ? model.getParent().getGroupId() : model.getGroupId())
            + ":"
            + model.getArtifactId());
    List<String> children = new ArrayList<>(model.getModules());
    model.getProfiles().forEach(profile -> children.addAll(profile.getModules()));
    children.forEach(child -> collect(pom.resolveSibling(child), ids, seen));
  }
}
