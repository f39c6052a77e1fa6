package dev.redflag.gradle;

import dev.redflag.build.CommandProperties;
import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gradle.StartParameter;
import org.gradle.api.invocation.Gradle;

/** What the command line of a build means for a deep search. */
record Invocation(Gradle gradle) {
  /** The properties that concern only the search as a whole. */
  private static final Set<String> OF_DEEP =
      Set.of("redflag.total", "redflag.twins", "redflag.rows", "redflag.explore");

  /** Returns true if the user has named no task that a failed test must fail. */
  boolean isOnlyForRedflag() {
    return tasks().allMatch(task -> task.matches("clean|(r|red[a-z]*)[DB][a-z]*"));
  }

  /** Returns true if a task may publish what the tests have passed. */
  boolean mayPublish() {
    return !tasks()
        .allMatch(task -> task.matches("clean|check|build|test|\\w+Test|(r|red[a-z]*)[A-Z][a-z]*"));
  }

  private Stream<String> tasks() {
    List<String> words = gradle.getStartParameter().getTaskNames();
    return IntStream.range(0, words.size())
        .filter(
            i -> !words.get(i).startsWith("-") && (i == 0 || !words.get(i - 1).equals("--tests")))
        .mapToObj(i -> words.get(i).replaceFirst(".*:", ""));
  }

  /** Returns the patterns of the option {@code --tests}. */
  List<String> testFilters() {
    List<String> words = gradle.getStartParameter().getTaskNames();
    return IntStream.range(0, words.size())
        .filter(
            i ->
                words.get(i).startsWith("--tests=")
                    || (i > 0 && words.get(i - 1).equals("--tests")))
        .mapToObj(i -> words.get(i).replaceFirst("^--tests=", ""))
        .toList();
  }

  /** Returns the command with the build's options, but without tasks. */
  List<String> withoutTasks() {
    StartParameter start = gradle.getStartParameter();
    boolean isWrapper =
        String.valueOf(gradle.getGradleHomeDir()).replace('\\', '/').contains("/wrapper/dists/");
    List<String> words =
        new ArrayList<>(
            List.of(!isWrapper ? "gradle" : File.separatorChar == '/' ? "./gradlew" : "gradlew"));
    if (start.isOffline()) {
      words.add("--offline");
    }
    if (start.getProjectDir() != null) {
      words.addAll(List.of("-p", start.getProjectDir().getPath()));
    }
    start.getInitScripts().forEach(script -> words.addAll(List.of("-I", script.getPath())));
    start.getExcludedTaskNames().forEach(task -> words.addAll(List.of("-x", task)));
    Map<String, String> properties = new HashMap<>(start.getProjectProperties());
    properties.keySet().removeAll(OF_DEEP);
    words.addAll(CommandProperties.of("-P", properties));
    Map<String, String> system = new HashMap<>(start.getSystemPropertiesArgs());
    system
        .keySet()
        .removeIf(
            name -> OF_DEEP.contains(name) || name.matches("(org\\.gradle|user|file|java)\\..*"));
    words.addAll(CommandProperties.of("-D", system));
    return words;
  }
}
