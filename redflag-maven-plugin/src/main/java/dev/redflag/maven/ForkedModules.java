package dev.redflag.maven;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.maven.execution.BuildSuccess;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.project.MavenProject;

/**
 * The modules that were built only in a forked lifecycle, such as that of the goal {@code deep}.
 * Maven's summary would call them skipped. Safe for use by several threads.
 */
final class ForkedModules {
  private final Map<String, Long> starts = new ConcurrentHashMap<>();
  private final Map<String, Long> millis = new ConcurrentHashMap<>();

  void onStart(MavenProject module) {
    starts.put(module.getId(), System.currentTimeMillis());
  }

  void onSuccess(MavenProject module) {
    long now = System.currentTimeMillis();
    millis.put(module.getId(), now - starts.getOrDefault(module.getId(), now));
  }

  /** Adds the modules to the summary, unless the build has a result for them or has other goals. */
  void addToSummary(MavenSession session) {
    if (!session.getGoals().stream().allMatch(goal -> goal.contains("redflag"))) {
      return;
    }
    for (MavenProject module : session.getProjects()) {
      Long time = millis.get(module.getId());
      if (time != null && session.getResult().getBuildSummary(module) == null) {
        session.getResult().addBuildSummary(new BuildSuccess(module, time));
      }
    }
  }
}
