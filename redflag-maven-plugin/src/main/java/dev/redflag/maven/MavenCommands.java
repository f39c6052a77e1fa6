package dev.redflag.maven;

import dev.redflag.agent.options.Option;
import dev.redflag.build.CommandProperties;
import dev.redflag.deep.TestSuite;
import dev.redflag.text.ShellWords;
import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.Plugin;
import org.apache.maven.project.MavenProject;

/** The commands that a build prints. They keep the files, profiles and properties of this build. */
final class MavenCommands {
  /** The properties that only concern the deep search. */
  private static final Set<String> OF_DEEP =
      Set.of("redflag.total", "redflag.twins", "redflag.rows", "redflag.explore");

  private MavenCommands() {}

  /** Returns the command that repeats this build, and adds its races to the baseline. */
  static String baseline(MavenSession session) {
    List<String> words = new ArrayList<>();
    for (String goal : session.getGoals()) {
      words.add(goal.matches("install|deploy") ? "verify" : goal); // It must publish nothing.
    }
    words.add(goal(session, "baseline"));
    return of(session, words, true, Set.of());
  }

  static String scan(MavenSession session) {
    Set<String> dropped = new HashSet<>(OF_DEEP);
    dropped.addAll(List.of("test", "it.test"));
    return of(session, List.of(goal(session, "scan")), true, dropped);
  }

  /** Returns the command of a deep search that has the agent in all phases. */
  static String deepWithAllTests(MavenSession session) {
    return of(
        session,
        List.of(goal(session, "prepare-agent"), "verify", goal(session, "deep")),
        true,
        Set.of());
  }

  /** Returns the command that runs some tests of a module. Its last goal fails if none has run. */
  static String test(
      MavenSession session,
      MavenProject module,
      TestExecutions.Runner runner,
      TestSuite.Selection selection) {
    boolean isUnit = runner == TestExecutions.Runner.SUREFIRE;
    List<String> words =
        new ArrayList<>(
            List.of(
                goal(session, "prepare-agent"),
                isUnit ? "test" : "verify",
                goal(session, "check")));
    Map<String, String> properties = new HashMap<>();
    selection.options().forEach((option, value) -> properties.put(option.property(), value));
    boolean hasOthers = Modules.all(session).size() > 1;
    if (hasOthers) {
      words.addAll(List.of("-pl", ":" + module.getArtifactId(), "-am"));
    }
    // Each version of Surefire has its own syntax for methods, so the agent selects those.
    String classes = hasOneExecution(module, isUnit) ? namesOf(selection) : "";
    if (!classes.isEmpty()) {
      properties.putAll(
          isUnit
              ? Map.of("test", classes)
              : Map.of(
                  "test", "None", "it.test", classes, "failsafe.failIfNoSpecifiedTests", "false"));
    }
    if (!classes.isEmpty() && (hasOthers || !isUnit)) {
      properties.put("surefire.failIfNoSpecifiedTests", "false");
    }
    words.addAll(CommandProperties.of("-D", properties));
    Set<String> dropped = new HashSet<>(OF_DEEP);
    dropped.addAll(properties.keySet());
    dropped.add(Option.SINCE.property());
    return of(session, words, false, dropped);
  }

  /** Omits the packages if the agent selects the tests by their full names. */
  private static String namesOf(TestSuite.Selection selection) {
    boolean isExact = !selection.options().containsKey(Option.REPLAY);
    return selection.classes().stream()
        .map(name -> isExact ? name.substring(name.lastIndexOf('.') + 1) : name)
        .distinct()
        .collect(Collectors.joining(","));
  }

  /** Every execution would run a class that is selected by name, each with its own settings. */
  private static boolean hasOneExecution(MavenProject module, boolean isUnit) {
    Plugin plugin =
        module.getPlugin(
            "org.apache.maven.plugins:maven-" + (isUnit ? "surefire" : "failsafe") + "-plugin");
    return plugin != null
        && plugin.getExecutions().stream()
                .filter(each -> each.getGoals().contains(isUnit ? "test" : "integration-test"))
                .count()
            == 1;
  }

  /** Returns a goal of this plugin, spelled as on the command line. */
  private static String goal(MavenSession session, String name) {
    String plugin = "redflag";
    for (String goal : session.getGoals()) {
      plugin = goal.contains("redflag") ? goal.substring(0, goal.lastIndexOf(':')) : plugin;
    }
    return plugin + ':' + name;
  }

  private static String of(
      MavenSession session, List<String> start, boolean keepsModules, Set<String> dropped) {
    MavenExecutionRequest request = session.getRequest();
    String typed = System.getProperty("sun.java.command", "");
    boolean isWrapper =
        System.getProperty("maven.home", "").replace('\\', '/').contains("/wrapper/dists/");
    List<String> words =
        new ArrayList<>(
            List.of(!isWrapper ? "mvn" : File.separatorChar == '/' ? "./mvnw" : "mvnw"));
    words.addAll(start);
    if (typed.matches(".* (-o|--offline)( .*)?")) {
      words.add("-o");
    }
    if (typed.matches(".* (-gs|--global-settings)[ =].*")) {
      words.addAll(List.of("-gs", request.getGlobalSettingsFile().getPath()));
    }
    if (typed.matches(".* (-t|--toolchains)[ =].*")) {
      words.addAll(List.of("-t", request.getUserToolchainsFile().getPath()));
    }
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
    if (keepsModules) {
      addList(words, "-pl", request.getSelectedProjects(), request.getExcludedProjects());
      if (MavenExecutionRequest.REACTOR_MAKE_UPSTREAM.equals(request.getMakeBehavior())) {
        words.add("-am");
      }
    }
    Map<String, String> properties =
        session.getUserProperties().stringPropertyNames().stream()
            .filter(name -> name.startsWith("redflag.") || typed.contains(name))
            .filter(name -> !dropped.contains(name))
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
