package dev.redflag.maven;

import dev.redflag.build.BuildException;
import dev.redflag.build.BuildOptions;
import java.io.File;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Component;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;
import org.apache.maven.project.ProjectDependenciesResolver;
import org.jspecify.annotations.Nullable;

/** The parameters that all goals share. A property on the command line overrides the POM. */
@SuppressWarnings("NullAway.Init") // Maven injects the fields
public abstract class RedflagMojo extends AbstractMojo {
  @Parameter(defaultValue = "${session}", readonly = true, required = true)
  MavenSession session;

  @Parameter(defaultValue = "${project}", readonly = true, required = true)
  MavenProject project;

  @Parameter(defaultValue = "${mojoExecution}", readonly = true, required = true)
  MojoExecution execution;

  @SuppressWarnings("deprecation") // the replacement needs an index of Sisu components
  @Component
  ProjectDependenciesResolver resolver;

  /** Turns Redflag off. */
  @Parameter(property = "redflag.skip")
  @Nullable String skip;

  /** The race detection algorithm. The default is {@code fasttrack}. */
  @Parameter(property = "redflag.detector")
  @Nullable String detector;

  /**
   * {@code precise} (the default) checks every access; {@code fast} stops checking a site after
   * many executions.
   */
  @Parameter(property = "redflag.mode")
  @Nullable String mode;

  /** Whether races of other schedules are reported too. */
  @Parameter(property = "redflag.predict")
  @Nullable String predict;

  /** Whether lock-order inversions and deadlocks are reported too. */
  @Parameter(property = "redflag.deadlocks")
  @Nullable String deadlocks;

  /** Whether check-then-act on thread-safe containers is reported too. */
  @Parameter(property = "redflag.atomicity")
  @Nullable String atomicity;

  /** Whether only the project's own main and test code is checked. */
  @Parameter(property = "redflag.onlyProject")
  @Nullable String onlyProject;

  /** Which findings fail the build: {@code project} (the default), {@code main} or {@code all}. */
  @Parameter(property = "redflag.failOn")
  @Nullable String failOn;

  /** Whether findings that are only suspected fail the build. */
  @Parameter(property = "redflag.failOnSuspected")
  @Nullable String failOnSuspected;

  /**
   * Whether the goals {@code scan} and {@code check} scan, and fail on a candidate that is not
   * suppressed or in the baseline.
   */
  @Parameter(property = "redflag.failOnCandidates")
  @Nullable String failOnCandidates;

  /** Whether the test that causes a race fails. The default is {@code true}. */
  @Parameter(property = "redflag.failTests")
  @Nullable String failTests;

  /**
   * Packages or class name patterns to check. By default all classes outside the JDK are checked.
   */
  @Parameter(property = "redflag.includes")
  @Nullable List<String> includes;

  /** Packages or class name patterns not to check. Their synchronization is still tracked. */
  @Parameter(property = "redflag.excludes")
  @Nullable List<String> excludes;

  /** Patterns of the tests that are skipped under Redflag, such as {@code CartTest#times*}. */
  @Parameter(property = "redflag.disabledTests")
  @Nullable List<String> disabledTests;

  /** Patterns of the tests that no mode runs more than once. */
  @Parameter(property = "redflag.notRepeated")
  @Nullable List<String> notRepeated;

  /** Files and directories whose contents repeated tests may change. */
  @Parameter(property = "redflag.allowedPaths")
  @Nullable List<String> allowedPaths;

  /** Hosts whose contents repeated tests may change, each as {@code HOST} or {@code HOST:PORT}. */
  @Parameter(property = "redflag.allowedHosts")
  @Nullable List<String> allowedHosts;

  /** Patterns of the tests that run, but are left out of exploration. */
  @Parameter(property = "redflag.notExplored")
  @Nullable List<String> notExplored;

  /** Patterns of more classes that are meant to be shared, so that twins use one instance. */
  @Parameter(property = "redflag.threadSafe")
  @Nullable List<String> threadSafe;

  /** Patterns of the tests that run once, and not as twins. */
  @Parameter(property = "redflag.notTwinned")
  @Nullable List<String> notTwinned;

  /** How many runs in a row must add nothing before the baseline is written. The default is 5. */
  @Parameter(property = "redflag.stableRuns")
  @Nullable String stableRuns;

  /** Suppression files. A relative path is looked for in the module, and then in its parents. */
  @Parameter(property = "redflag.suppressions")
  @Nullable List<String> suppressions;

  /** Files of custom rules. */
  @Parameter(property = "redflag.rules")
  @Nullable List<String> rules;

  /**
   * The baseline. The default is {@code redflag-baseline.txt} in the root project, if it exists.
   */
  @Parameter(property = "redflag.baseline")
  @Nullable String baseline;

  /** Any other options of the agent, by name. */
  @Parameter @Nullable Map<String, String> options;

  /** Creates a goal. */
  protected RedflagMojo() {}

  @Override
  public final void execute() throws MojoFailureException {
    if (FirstRealm.tryDelegate(this)) {
      return;
    }
    try {
      if (isSkipped(skip) || isSkipped(session.getUserProperties().getProperty("redflag.skip"))) {
        Reactor.of(session, getLog()).skip(project);
        getLog().info("Redflag is skipped.");
        project.getProperties().setProperty("redflag.argLine", "");
        if (execution.getGoal().equals("check")) {
          Reactor.of(session, getLog()).moduleDone(project, null);
        } else if (execution.getGoal().equals("scan")) {
          Reactor.of(session, getLog()).scanned().add(project, execution, null);
        }
        return;
      }
      Reactor reactor = Reactor.of(session, getLog());

      reactor.scanned().resolveWith(resolver);
      Map<String, String> given = Settings.merge(configured(), session, project, execution);
      run(
          reactor,
          BuildOptions.of(
              given,
              Settings.directories(project),
              reactor.writesBaseline(),
              reactor.isRequested("deep")));
    } catch (BuildException e) {
      throw new MojoFailureException(e.getMessage(), e.getCause());
    }
  }

  /** Maven passes a bare flag as "true", so an empty value is an unset variable of a script. */
  private static boolean isSkipped(@Nullable String value) throws BuildException {
    return value != null && !value.isBlank() && BuildOptions.isSkipped(value);
  }

  abstract void run(Reactor reactor, BuildOptions checked) throws BuildException;

  private Map<String, String> configured() {
    Map<String, String> given = new LinkedHashMap<>();
    if (options != null) {
      options.forEach((name, value) -> given.put(name, value == null ? "" : value));
    }
    put(given, "detector", detector);
    put(given, "mode", mode);
    put(given, "predict", predict);
    put(given, "deadlocks", deadlocks);
    put(given, "atomicity", atomicity);
    put(given, "failOn", failOn);
    put(given, "onlyProject", onlyProject);
    put(given, "failOnSuspected", failOnSuspected);
    put(given, "failOnCandidates", failOnCandidates);
    put(given, "failTests", failTests);
    put(given, "baseline", baseline);
    put(given, "disabledTests", joined(disabledTests, ":"));
    put(given, "notRepeated", joined(notRepeated, ":"));
    put(given, "allowedHosts", joined(allowedHosts, ":"));
    put(given, "allowedPaths", joined(allowedPaths, File.pathSeparator));
    put(given, "notExplored", joined(notExplored, ":"));
    put(given, "threadSafe", joined(threadSafe, ":"));
    put(given, "notTwinned", joined(notTwinned, ":"));
    put(given, "stableRuns", stableRuns);
    put(given, "includes", joined(includes, ":"));
    put(given, "excludes", joined(excludes, ":"));
    put(given, "suppressions", joined(suppressions, File.pathSeparator));
    put(given, "rules", joined(rules, File.pathSeparator));
    return given;
  }

  private static @Nullable String joined(@Nullable List<String> items, String separator) {
    return (items == null || items.isEmpty()) ? null : String.join(separator, items);
  }

  private static void put(Map<String, String> given, String name, @Nullable String value) {
    if (value != null) {
      given.put(name, value);
    }
  }
}
