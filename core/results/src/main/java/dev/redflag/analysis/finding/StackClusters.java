package dev.redflag.analysis.finding;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Clusters warnings whose stack traces are similar (RaceTrack, section 3.6). Warnings on different
 * variables that arise on the same call paths usually have one cause.
 *
 * <p>A warning's shingles are its methods and its pairs of caller and callee. Framework frames are
 * left out, unless the access itself is in one. Two warnings are similar if they share at least
 * half of the shingles that either has.
 */
@NullMarked
public final class StackClusters {
  /** The console shows this many warnings in full, and then only the first of each cluster. */
  private static final int UNFOLDED = 10;

  /** Later clusters take no further members, which keeps the cost linear. */
  private static final int OPEN_CLUSTERS = 200;

  /** The shingles of the first member of each open cluster. */
  private final List<Set<String>> leaders = new ArrayList<>();

  private int clusters;
  private int warnings;

  /**
   * Assigns each group to the first cluster whose leading member it resembles. The ranking is kept.
   */
  public static List<List<RaceGroup>> of(List<RaceGroup> ranked) {
    StackClusters assigned = new StackClusters();
    List<List<RaceGroup>> members = new ArrayList<>();
    for (RaceGroup group : ranked) {
      int cluster = assigned.assign(group.lead());
      if (cluster == members.size()) {
        members.add(new ArrayList<>());
      }
      members.get(cluster).add(group);
    }
    return members;
  }

  /** Returns the groups that the console shows, without the warnings that {@link #folds} folds. */
  public static List<RaceGroup> unfolded(List<RaceGroup> ranked) {
    StackClusters assigned = new StackClusters();
    List<RaceGroup> shown = new ArrayList<>();
    for (RaceGroup group : ranked) {
      if (!assigned.folds(group.lead())) {
        shown.add(group);
      }
    }
    return shown;
  }

  /** Returns true for an open finding of a lockset detector that no happens-before check proves. */
  public static boolean isWarning(Finding finding) {
    return !finding.suppressed()
        && finding.accuracy() != null
        && finding.confidence() != Finding.Confidence.PROVED;
  }

  /**
   * Takes the first finding on a variable. Returns true if the console leaves it out, because it is
   * one of many warnings and resembles an earlier one.
   */
  public boolean folds(Finding finding) {
    if (!isWarning(finding)) {
      return false;
    }
    int known = clusters;
    int cluster = assign(finding);
    warnings++;
    return cluster < known && warnings > UNFOLDED;
  }

  /** Returns the number of a finding's cluster, which may be a new one. */
  private int assign(Finding finding) {
    Set<String> shingles = shinglesOf(finding);
    for (int i = 0; i < leaders.size(); i++) {
      if (areSimilar(leaders.get(i), shingles)) {
        return i;
      }
    }
    if (leaders.size() < OPEN_CLUSTERS) {
      leaders.add(shingles);
    }
    return clusters++;
  }

  private static Set<String> shinglesOf(Finding finding) {
    Set<String> shingles = new HashSet<>();
    for (FindingAccess access : finding.accesses()) {
      List<String> frames =
          access.stack().stream().filter(f -> !Frames.isJdk(f) && !Frames.isTool(f)).toList();
      boolean inFramework = !frames.isEmpty() && Frames.isFramework(frames.get(0));
      List<String> methods =
          frames.stream()
              .filter(frame -> inFramework || !Frames.isFramework(frame))
              .map(Frames::method)
              .toList();
      shingles.addAll(methods);
      for (int i = 1; i < methods.size(); i++) {
        shingles.add(methods.get(i) + " " + methods.get(i - 1));
      }
    }
    return shingles;
  }

  private static boolean areSimilar(Set<String> one, Set<String> other) {
    long common = one.stream().filter(other::contains).count();
    return common > 0 && 2 * common >= one.size() + other.size() - common;
  }
}
