package dev.redflag.trace.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.detectors.DetectorCatalog;
import dev.redflag.runtime.site.ExcusedSites;
import dev.redflag.trace.event.Event;
import dev.redflag.trace.event.Location;
import dev.redflag.trace.event.Trace;
import dev.redflag.trace.oracle.Oracle;
import dev.redflag.trace.replay.Replay;
import dev.redflag.trace.replay.Warning;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A variable has a race that no rule excuses exactly if FastTrack reports such a race on it. */
class ExcusedSitesAgainstOracleTest {
  private static final int TRACES = Integer.getInteger("redflag.traces", 25_000) / 4;
  private static final int SITES = 30;

  /** The methods to which the sites belong. */
  private static final int METHODS = 5;

  @AfterEach
  void forgetRules() {
    for (int site = 1; site <= SITES; site++) {
      ExcusedSites.set(site);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anExcusedAccessHidesNoOtherRace(boolean counting) {
    int hiddenWithoutTags = 0;
    for (long seed = 0; seed < TRACES; seed++) {
      Random random = new Random(~seed);
      int always = random.nextInt(2 * METHODS);
      int one = random.nextInt(METHODS);
      int other = random.nextInt(METHODS);
      BiPredicate<Integer, Integer> excused =
          (a, b) ->
              a % METHODS == always
                  || b % METHODS == always
                  || (a % METHODS == one && b % METHODS == other)
                  || (a % METHODS == other && b % METHODS == one);
      Trace trace = RandomTrace.of(seed);
      Set<Location> expected = ofOracle(trace, excused);
      forgetRules();
      hiddenWithoutTags += reported(trace, excused, counting).equals(expected) ? 0 : 1;
      for (int site = 1; site <= SITES; site++) {
        tag(site, site % METHODS == always, site % METHODS == one, site % METHODS == other);
      }
      assertThat(reported(trace, excused, counting)).as("seed %d", seed).isEqualTo(expected);
      assertThat(Replay.variables(DetectorCatalog.create("fasttrack", counting), trace))
          .as("with the excused races, seed %d", seed)
          .isEqualTo(Oracle.races(trace).variables());
    }
    assertThat(hiddenWithoutTags).isGreaterThan(TRACES / 100);
  }

  private static void tag(int site, boolean always, boolean first, boolean second) {
    if (always) {
      ExcusedSites.set(site, ExcusedSites.ALWAYS);
    } else if (first && second) {
      ExcusedSites.set(site, 0, 1);
    } else if (first || second) {
      ExcusedSites.set(site, first ? 0 : 1);
    }
  }

  private static Set<Location> reported(
      Trace trace, BiPredicate<Integer, Integer> excused, boolean counting) {
    Set<Location> racy = new HashSet<>();
    for (Warning warning : Replay.run(DetectorCatalog.create("fasttrack", counting), trace)) {
      if (!excused.test(warning.site(), warning.earlierSite())) {
        racy.add(warning.location());
      }
    }
    return racy;
  }

  private static Set<Location> ofOracle(Trace trace, BiPredicate<Integer, Integer> excused) {
    Set<Location> racy = new HashSet<>();
    for (Oracle.Pair pair : Oracle.races(trace).pairs()) {
      Event.Access first = (Event.Access) trace.events().get(pair.first());
      if (!excused.test(first.site(), trace.events().get(pair.second()).site())) {
        racy.add(first.location());
      }
    }
    return racy;
  }
}
