package dev.redflag.maven;

import dev.redflag.build.CommandProperties;
import dev.redflag.text.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.execution.MavenSession;

/** The command that repeats a build, and adds its races to the baseline. */
final class BaselineCommandLine {
  private BaselineCommandLine() {}

  static String of(MavenSession session) {
    MavenExecutionRequest request = session.getRequest();
    String typed = System.getProperty("sun.java.command", "");
    List<String> words = new ArrayList<>(List.of("mvn"));
    String plugin = "redflag";
    for (String goal : session.getGoals()) {
      plugin = goal.contains("redflag") ? goal.substring(0, goal.lastIndexOf(':')) : plugin;
      words.add(goal.matches("install|deploy") ? "verify" : goal); // It must publish nothing.
    }
    words.add(plugin + ":baseline");
    if (typed.matches(".* (-f|--file)[ =].*")) {
      words.addAll(List.of("-f", request.getPom().getPath()));
    }
    if (typed.matches(".* (-s|--settings)[ =].*")) {
      words.addAll(List.of("-s", request.getUserSettingsFile().getPath()));
    }
    // The request also has the profiles and properties of settings files and extensions.
    addList(
        words,
        "-P",
        request.getActiveProfiles().stream()
            .filter(name -> typed.matches(".*(-P|[ ,=])" + Pattern.quote(name) + "([ ,].*)?"))
            .toList(),
        request.getInactiveProfiles());
    addList(words, "-pl", request.getSelectedProjects(), request.getExcludedProjects());
    if (MavenExecutionRequest.REACTOR_MAKE_UPSTREAM.equals(request.getMakeBehavior())) {
      words.add("-am");
    }
    Map<String, String> properties =
        session.getUserProperties().stringPropertyNames().stream()
            .filter(name -> name.startsWith("redflag.") || typed.contains(name))
            .collect(Collectors.toMap(name -> name, session.getUserProperties()::getProperty));
    words.addAll(CommandProperties.of("-D", properties));
    return ShellWords.join(words);
  }

  private static void addList(
      List<String> words, String flag, List<String> included, List<String> excluded) {
    List<String> names =
        Stream.concat(included.stream(), excluded.stream().map(name -> '!' + name)).toList();
    if (!names.isEmpty()) {
      words.addAll(List.of(flag, String.join(",", names)));
    }
  }
}
