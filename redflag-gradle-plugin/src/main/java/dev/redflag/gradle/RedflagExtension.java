package dev.redflag.gradle;

import org.gradle.api.file.ConfigurableFileCollection;
import org.gradle.api.file.RegularFileProperty;
import org.gradle.api.provider.ListProperty;
import org.gradle.api.provider.MapProperty;
import org.gradle.api.provider.Property;

/**
 * The {@code redflag} block of a build script. A subproject inherits the values of its parent, and
 * a Gradle property such as {@code -Predflag.failOn=all} overrides both.
 */
public interface RedflagExtension {
  /** Returns whether Redflag is turned off. */
  Property<Boolean> getSkip();

  /** Returns the race detection algorithm. The default is {@code fasttrack}. */
  Property<String> getDetector();

  /**
   * Returns {@code precise} (the default) or {@code fast}, which stops checking a site after many
   * executions.
   */
  Property<String> getMode();

  /** Returns whether races of other schedules are reported too. */
  Property<Boolean> getPredict();

  /** Returns whether lock-order inversions and deadlocks are reported too. */
  Property<Boolean> getDeadlocks();

  /** Returns whether check-then-act on thread-safe containers is reported too. */
  Property<Boolean> getAtomicity();

  /**
   * Returns which findings fail the build: {@code project} (the default), {@code main} or {@code
   * all}.
   */
  Property<String> getFailOn();

  /** Returns whether only the project's own main and test code is checked. */
  Property<Boolean> getOnlyProject();

  /** Returns whether findings fail the build that are only suspected. */
  Property<Boolean> getFailOnSuspected();

  /**
   * Returns whether {@code redflagScan} fails on a candidate that is not suppressed or in the
   * baseline.
   */
  Property<Boolean> getFailOnCandidates();

  /** Returns whether the test that causes a race fails. The default is {@code true}. */
  Property<Boolean> getFailTests();

  /** Returns the packages or class name patterns to check. */
  ListProperty<String> getIncludes();

  /** Returns the packages or class name patterns not to check. */
  ListProperty<String> getExcludes();

  /** Returns the patterns of the tests that are skipped under Redflag. */
  ListProperty<String> getDisabledTests();

  /** Returns the patterns of the tests that no mode runs more than once. */
  public abstract ListProperty<String> getNotRepeated();

  /** Returns the files and directories whose contents repeated tests may change. */
  public abstract ListProperty<String> getAllowedPaths();

  /** Returns the hosts whose contents repeated tests may change, each with or without a port. */
  public abstract ListProperty<String> getAllowedHosts();

  /** Returns the patterns of the tests that run, but are left out of exploration. */
  public abstract ListProperty<String> getNotExplored();

  /** Returns whether each test runs in two threads at once. */
  Property<Boolean> getTwins();

  /** Returns whether the calls of the tests are rehearsed, to find races on database rows. */
  Property<Boolean> getRows();

  /** Returns the patterns of more classes that are meant to be shared. */
  ListProperty<String> getThreadSafe();

  /** Returns the patterns of the tests that run once, and not as twins. */
  ListProperty<String> getNotTwinned();

  /** Returns the suppression files. */
  ConfigurableFileCollection getSuppressions();

  /** Returns the files of custom rules. */
  ConfigurableFileCollection getRules();

  /** Returns the baseline. The default is {@code redflag-baseline.txt} in the root project. */
  RegularFileProperty getBaseline();

  /** Returns any other options of the agent, by name. */
  MapProperty<String, String> getOptions();
}
