package dev.redflag.agent.sharing;

import dev.redflag.agent.tests.TestCounts;
import dev.redflag.analysis.finding.FindingId;
import dev.redflag.analysis.finding.GeneratedNames;
import dev.redflag.analysis.run.Sharing;
import dev.redflag.analysis.run.Sharing.ProjectClass;
import dev.redflag.analysis.run.Sharing.Use;
import dev.redflag.instrument.sharing.ClassSummary;
import dev.redflag.runtime.site.ClassUse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Assembles what several threads have used in this JVM. */
public final class SharingReport {
  private final TestCounts tests;
  private final @Nullable LoadedProjectClasses loaded;
  private final @Nullable String unknown;
  private final @Nullable Path shared;
  private final Map<Path, List<ClassSummary>> unloaded = new HashMap<>();

  /**
   * Creates the report.
   *
   * @param loaded the project's classes, or null if this JVM cannot record their sharing
   * @param unknown the reason for that
   * @param shared a directory that the JVMs of this launch share
   */
  public SharingReport(
      TestCounts tests,
      @Nullable LoadedProjectClasses loaded,
      @Nullable String unknown,
      @Nullable Path shared) {
    this.tests = tests;
    this.loaded = loaded;
    this.unknown = unknown;
    this.shared = shared;
  }

  /** Returns what has been recorded so far. */
  public synchronized Sharing get() {
    Map<String, ClassSummary> summaries = new TreeMap<>();
    if (loaded != null) {
      summaries.putAll(loaded.classes());
      if (tests.total() > 0) {
        addUnloaded(loaded, summaries);
      }
    }
    List<ProjectClass> classes = new ArrayList<>();
    for (ClassSummary summary : summaries.values()) {
      boolean isEmpty = !summary.isNamed() && summary.fields().isEmpty();
      if (!isEmpty && !tests.isTestCode(summary.name())) {
        classes.add(describe(summary));
      }
    }
    return new Sharing(tests.total(), tests.concurrent(), tests.sharing(), classes, unknown, null);
  }

  private void addUnloaded(LoadedProjectClasses project, Map<String, ClassSummary> summaries) {
    for (Path root : project.roots()) {
      if (!unloaded.containsKey(root) && tryClaim(root)) {
        unloaded.put(
            root,
            UnloadedClasses.in(
                root,
                project.designOf(root),
                name -> !summaries.containsKey(name) && project.isChecked(name)));
      }
      for (ClassSummary summary : unloaded.getOrDefault(root, List.of())) {
        summaries.putIfAbsent(summary.name(), summary);
      }
    }
  }

  /** A build may start a JVM for each test class, and one of them suffices to read a directory. */
  private boolean tryClaim(Path root) {
    try {
      return shared == null
          || shared
              .resolve("classes-" + FindingId.hash(root.toString(), "", ""))
              .toFile()
              .createNewFile();
    } catch (IOException e) {
      return true;
    }
  }

  private static ProjectClass describe(ClassSummary summary) {
    ClassUse use = ClassUse.of(summary.name());
    Map<String, Use> fields = new LinkedHashMap<>();
    for (String field : summary.fields()) {
      if (GeneratedNames.isGeneratedMember(field)) {
        continue;
      }
      fields.put(
          field,
          switch (use.useOf(field)) {
            case ClassUse.HANDED_OVER, ClassUse.WRITTEN -> Use.ORDERED;
            case ClassUse.READ_ONLY -> Use.READ_ONLY;
            default -> Use.ONE_THREAD;
          });
    }
    return new ProjectClass(
        summary.name(),
        summary.synchronizes() && summary.isNamed(),
        use.isShared(),
        fields,
        use.tests(),
        summary.location(),
        summary.isNamed() ? summary.sharedState() : List.of());
  }
}
