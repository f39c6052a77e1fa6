package dev.redflag.runtime.thread;

import org.jspecify.annotations.NullMarked;

/** The one list of Redflag's own packages, whose code is never checked or shown in a finding. */
@NullMarked
public final class OwnPackages {
  /** The code that runs in hooks, on the boot class loader. */
  private static final Prefixes RUNTIME =
      Prefixes.of(
          "java.redflag.",
          "dev.redflag.runtime.",
          "dev.redflag.detectors.",
          "dev.redflag.explore.runtime.",
          "dev.redflag.predict.runtime.",
          "dev.redflag.production.runtime.",
          "dev.redflag.record.runtime.");

  /** The agent and its features. */
  private static final Prefixes AGENT =
      Prefixes.of(
          "dev.redflag.agent.",
          "dev.redflag.deep.",
          "dev.redflag.explore.",
          "dev.redflag.repeat.",
          "dev.redflag.predict.",
          "dev.redflag.production.",
          "dev.redflag.record.",
          "dev.redflag.rows.",
          "dev.redflag.twins.");

  private static final Prefixes OTHERS =
      Prefixes.of(
          "dev.redflag.analysis.",
          "dev.redflag.cli.",
          "dev.redflag.happensbefore.",
          "dev.redflag.instrument.",
          "dev.redflag.pairs.file.",
          "dev.redflag.report.",
          "dev.redflag.shaded.",
          "dev.redflag.text.",
          "dev.redflag.trace.");

  private OwnPackages() {}

  /** Returns true if a class belongs to the runtime or to a detector. */
  public static boolean isRuntime(String className) {
    return RUNTIME.match(className);
  }

  /** Returns true for a class of the runtime that is not part of exploration's scheduler. */
  public static boolean isUnscheduledRuntime(String className) {
    return isRuntime(className) && !className.startsWith("dev.redflag.explore.");
  }

  /** Returns true if a class belongs to the agent or to a feature, but not to their runtime. */
  public static boolean isAgent(String className) {
    return AGENT.match(className) && !isRuntime(className);
  }

  /** Returns the packages that instrument classes, with their subpackages. */
  public static String[] weavers() {
    return new String[] {
      "dev.redflag.instrument.",
      "dev.redflag.explore.instrument.",
      "dev.redflag.predict.instrument.",
      "dev.redflag.production.instrument.",
      "dev.redflag.rows.instrument.",
      "dev.redflag.twins.instrument."
    };
  }

  /** Returns true if a class belongs to the agent or the command. The API does not. */
  public static boolean contains(String className) {
    return isRuntime(className) || AGENT.match(className) || OTHERS.match(className);
  }
}
