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
 * <p>A warning's shingles are its methods and its pairs of caller and callee, without framework
 * frames. Two warnings are similar if they share at least half of the shingles that either has.
 */
@NullMarked
public final class StackClusters {
  private record Cluster(Set<String> shingles, List<RaceGroup> members) {}

  private StackClusters() {}

  /**
   * Assigns each group to the first cluster whose leading member it resembles. The ranking is kept.
   */
  public static List<List<RaceGroup>> of(List<RaceGroup> ranked) {
    List<Cluster> clusters = new ArrayList<>();
    for (RaceGroup group : ranked) {
      Set<String> shingles = shinglesOf(group.lead());
      Cluster home =
          clusters.stream()
              .filter(cluster -> areSimilar(cluster.shingles(), shingles))
              .findFirst()
              .orElse(null);
      if (home == null) {
        home = new Cluster(shingles, new ArrayList<>());
        clusters.add(home);
      }
      home.members().add(group);
    }
    return clusters.stream().map(cluster -> List.copyOf(cluster.members())).toList();
  }

  private static Set<String> shinglesOf(Finding finding) {
    Set<String> shingles = new HashSet<>();
    for (FindingAccess access : finding.accesses()) {
      List<String> methods =
          access.stack().stream()
              .filter(frame -> !Frames.isFramework(frame))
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
