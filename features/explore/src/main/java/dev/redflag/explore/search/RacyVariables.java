package dev.redflag.explore.search;

import dev.redflag.analysis.finding.Findings;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.site.Site;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns the data races of this JVM into scheduling points. */
final class RacyVariables {
  private final Set<String> raceIds = new HashSet<>();
  private Set<String> triggers = Set.of();
  private int tallies;

  /** Returns the triggers of the points. The set does not change. */
  Set<String> triggers() {
    return triggers;
  }

  /** Adds the triggers that another JVM has found. */
  void addAll(Set<String> others) {
    Set<String> more = new HashSet<>(triggers);
    more.addAll(others);
    triggers = Set.copyOf(more);
  }

  /** Looks at the races since the last call, and returns true if one of them is new. */
  boolean update() {
    List<Races.Tally> all = Races.tallies();
    boolean found = false;
    for (; tallies < all.size(); tallies++) {
      RaceRecord race = all.get(tallies).record();
      if (raceIds.add(Findings.idOf(race))) {
        found = true;
        add(race);
      }
    }
    return found;
  }

  private void add(RaceRecord race) {
    Set<String> more = new HashSet<>(triggers);
    switch (race.kind()) {
      case FIELD, STATIC -> more.add(race.variable());
      default -> {
        addMethod(more, race.current().site());
        addMethod(more, race.earlier().site());
      }
    }
    triggers = Set.copyOf(more);
  }

  private static void addMethod(Set<String> triggers, @Nullable Site site) {
    if (site != null) {
      triggers.add(site.className() + '.' + site.method());
    }
  }
}
