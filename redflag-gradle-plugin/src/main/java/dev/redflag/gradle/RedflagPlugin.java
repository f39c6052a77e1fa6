package dev.redflag.gradle;

import org.gradle.api.Plugin;
import org.gradle.api.Project;

/**
 * Checks the test tasks of a project and its subprojects for data races. The outermost project that
 * applies the plugin has the report of all of them.
 */
public final class RedflagPlugin implements Plugin<Project> {
  /** The extra property under which a project passes its group on to its subprojects. */
  private static final String GROUP = "dev.redflag.projects";

  /** Creates the plugin. */
  public RedflagPlugin() {}

  @Override
  public void apply(Project project) {
    RedflagExtension extension = project.getExtensions().create("redflag", RedflagExtension.class);
    Project parent = project.getParent();
    CheckedProjects group;
    if (parent != null && parent.findProperty(GROUP) instanceof CheckedProjects ofParent) {
      group = ofParent;
      inherit(extension, parent.getExtensions().getByType(RedflagExtension.class));
    } else {
      group = new CheckedProjects(project);
    }
    project.getExtensions().getExtraProperties().set(GROUP, group);
    group.add(project, extension);
    project
        .getChildProjects()
        .values()
        .forEach(child -> child.getPluginManager().apply(RedflagPlugin.class));
  }

  private static void inherit(RedflagExtension child, RedflagExtension parent) {
    child.getSkip().convention(parent.getSkip());
    child.getMode().convention(parent.getMode());
    child.getDetector().convention(parent.getDetector());
    child.getPredict().convention(parent.getPredict());
    child.getDeadlocks().convention(parent.getDeadlocks());
    child.getAtomicity().convention(parent.getAtomicity());
    child.getFailOn().convention(parent.getFailOn());
    child.getOnlyProject().convention(parent.getOnlyProject());
    child.getFailOnSuspected().convention(parent.getFailOnSuspected());
    child.getFailOnCandidates().convention(parent.getFailOnCandidates());
    child.getFailTests().convention(parent.getFailTests());
    child.getBaseline().convention(parent.getBaseline());
    child.getDisabledTests().addAll(parent.getDisabledTests());
    child.getNotRepeated().addAll(parent.getNotRepeated());
    child.getAllowedHosts().addAll(parent.getAllowedHosts());
    child.getAllowedPaths().addAll(parent.getAllowedPaths());
    child.getNotExplored().addAll(parent.getNotExplored());
    child.getTwins().convention(parent.getTwins());
    child.getRows().convention(parent.getRows());
    child.getThreadSafe().addAll(parent.getThreadSafe());
    child.getNotTwinned().addAll(parent.getNotTwinned());
    child.getIncludes().addAll(parent.getIncludes());
    child.getExcludes().addAll(parent.getExcludes());
    child.getOptions().putAll(parent.getOptions());
    child.getSuppressions().from(parent.getSuppressions());
    child.getRules().from(parent.getRules());
  }
}
