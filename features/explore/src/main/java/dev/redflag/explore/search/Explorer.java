package dev.redflag.explore.search;

import dev.redflag.agent.options.ExploreOptions;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.suppress.Suppressions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Runs schedules in this JVM, for one subject at a time. Callers have the detector's hooks off. */
public final class Explorer {

  final ExploreOptions options;
  final ScheduleStore store;
  final RacyVariables racy = new RacyVariables();

  final Suppressions suppressions;
  final Supplier<List<Finding>> findings;

  /** The ids of the findings that have a schedule, or that occurred outside of one. */
  private final Set<String> knownFindings = new HashSet<>();

  private final Set<String> subjects = new HashSet<>();

  public Explorer(
      ExploreOptions options, Suppressions suppressions, Supplier<List<Finding>> findings) {
    this.options = options;
    this.suppressions = suppressions;
    this.findings = findings;
    this.store = new ScheduleStore(options.directory());
  }

  /** Searches the schedules of a subject. */
  public SearchResult search(Subject subject, Limits limits, SearchListener listener) {
    subjects.add(subject.name());
    return new Search(this, subject, limits, listener).run();
  }

  /** Returns true if this JVM has explored another subject. */
  boolean hasRunOthers(Subject subject) {
    return subjects.size() > (subjects.contains(subject.name()) ? 1 : 0);
  }

  /** Returns the ids of the open findings since the last call, whose accesses are now points. */
  List<String> takeNewFindings() {
    List<String> ids = new ArrayList<>();
    if (racy.update()) {
      for (Finding finding : findings.get()) {
        if (!finding.suppressed() && knownFindings.add(finding.id())) {
          ids.add(finding.id());
        }
      }
    }
    return ids;
  }
}
