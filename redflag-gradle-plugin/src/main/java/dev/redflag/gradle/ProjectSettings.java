package dev.redflag.gradle;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.gradle.api.GradleException;
import org.gradle.api.Project;
import org.gradle.api.provider.Provider;

/**
 * The options of one project as plain values, which the configuration cache can store. The cache
 * needs the record to be public.
 *
 * @param given values by the names of agent options
 * @param directories the project's directory and the root project's
 * @param writingBaseline whether this build writes the baseline
 * @param deep whether this build has the task {@code redflagDeep}
 * @param skip whether Redflag is turned off
 */
public record ProjectSettings(
    Map<String, String> given,
    List<File> directories,
    boolean writingBaseline,
    boolean deep,
    boolean skip) {
  private static final String PREFIX = "redflag.";

  /** Properties with our prefix that a build may use for itself. */
  private static final Set<String> NOT_OPTIONS = Set.of("version", "repo", "repository", "home");

  /** Reads the settings of a project whose build script has been evaluated. */
  static ProjectSettings of(
      Project project, RedflagExtension extension, boolean writingBaseline, boolean deep) {
    Map<String, String> given = new LinkedHashMap<>(extension.getOptions().get());
    put(given, "skip", extension.getSkip());
    put(given, "mode", extension.getMode());
    put(given, "detector", extension.getDetector());
    put(given, "predict", extension.getPredict());
    put(given, "deadlocks", extension.getDeadlocks());
    put(given, "atomicity", extension.getAtomicity());
    put(given, "failOn", extension.getFailOn());
    put(given, "onlyProject", extension.getOnlyProject());
    put(given, "failOnSuspected", extension.getFailOnSuspected());
    put(given, "failOnCandidates", extension.getFailOnCandidates());
    put(given, "failTests", extension.getFailTests());
    put(given, "baseline", extension.getBaseline().getAsFile());
    putAll(given, "disabledTests", extension.getDisabledTests().get(), ":");
    putAll(given, "notRepeated", extension.getNotRepeated().get(), ":");
    putAll(given, "allowedHosts", extension.getAllowedHosts().get(), ":");
    putAll(given, "allowedPaths", extension.getAllowedPaths().get(), File.pathSeparator);
    putAll(given, "notExplored", extension.getNotExplored().get(), ":");
    put(given, "twins", extension.getTwins());
    put(given, "rows", extension.getRows());
    putAll(given, "threadSafe", extension.getThreadSafe().get(), ":");
    putAll(given, "notTwinned", extension.getNotTwinned().get(), ":");
    putAll(given, "includes", extension.getIncludes().get(), ":");
    putAll(given, "excludes", extension.getExcludes().get(), ":");
    putAll(
        given,
        "suppressions",
        List.copyOf(extension.getSuppressions().getFiles()),
        File.pathSeparator);
    putAll(given, "rules", List.copyOf(extension.getRules().getFiles()), File.pathSeparator);
    // Messages name these options in one form for Maven, Gradle and IDEs.
    for (String name :
        List.of("replay", "twins", "rows", "threadSafe", "notTwinned", "notRepeated")) {
      put(given, name, project.getProviders().systemProperty(PREFIX + name));
    }
    new TreeMap<>(project.getProviders().gradlePropertiesPrefixedBy(PREFIX).get())
        .forEach((key, value) -> given.put(key.substring(PREFIX.length()), value));
    given.keySet().removeAll(NOT_OPTIONS);
    String skip = given.remove("skip");
    List<File> directories =
        new ArrayList<>(List.of(project.getProjectDir(), project.getRootDir()));
    try {
      return new ProjectSettings(
          given, directories, writingBaseline, deep, BuildOptions.isSkipped(skip));
    } catch (BuildException e) {
      throw failure(e);
    }
  }

  private static void put(Map<String, String> given, String name, Provider<?> value) {
    if (value.isPresent()) {
      given.put(name, value.get().toString());
    }
  }

  private static void putAll(
      Map<String, String> given, String name, List<?> items, String separator) {
    if (!items.isEmpty()) {
      given.put(name, items.stream().map(Object::toString).collect(Collectors.joining(separator)));
    }
  }

  /** Checks the options. This reads files, so only tasks may call it. */
  BuildOptions options() {
    try {
      List<Path> paths = directories.stream().map(File::toPath).toList();
      return BuildOptions.of(given, paths, writingBaseline, deep);
    } catch (BuildException e) {
      throw failure(e);
    }
  }

  /** Returns true if a check must scan. */
  boolean failsOnCandidates() {
    return !skip && given.containsKey("failOnCandidates") && options().failsOnCandidates();
  }

  /** Returns the settings as a task input, without the location of the checkout. */
  String fingerprint() {
    String root = directories.get(directories.size() - 1).toString();
    return new TreeMap<>(given).toString().replace(root, "") + writingBaseline + deep + skip;
  }

  static GradleException failure(BuildException e) {
    return new GradleException(String.valueOf(e.getMessage()));
  }
}
