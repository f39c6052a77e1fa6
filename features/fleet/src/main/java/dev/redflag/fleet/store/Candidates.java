package dev.redflag.fleet.store;

import dev.redflag.fleet.RunReport;
import dev.redflag.fleet.SitePairName;
import dev.redflag.fleet.Version;
import dev.redflag.pairs.file.PairGroup;
import dev.redflag.pairs.file.PairSite;
import dev.redflag.pairs.file.Pairs;
import dev.redflag.pairs.file.PairsFile;
import dev.redflag.pairs.file.PairsFileException;
import java.io.IOException;
import java.io.StringWriter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Turns a version's static pairs into candidate pairs, once runs have seen both their sites. */
@NullMarked
final class Candidates {

  private Candidates() {}

  /** Stores the static pairs of a version; {@code text} is the result of {@link #format}. */
  static void addStaticPairs(
      Tables tables, Version version, Pairs pairs, String text, Map<String, String> anchors)
      throws SQLException {
    VersionKey key = VersionKey.of(version);
    tables.versions().setStaticPairs(key, text, withoutLocks(pairs).pairs(), anchors);
    Set<String> classes = new HashSet<>();
    for (PairGroup group : pairs.groups()) {
      group.sites().forEach(site -> classes.add(site.name().className()));
    }
    for (String name : classes) {
      Long digest = version.classes().get(name);
      if (digest != null) {
        tables.versions().addClassDigest(key, name, digest);
      }
    }
    Inheritance inheritance = new Inheritance(tables, version);
    VersionKey old = tables.versions().predecessor(key);
    Map<String, String> matches = old == null ? Map.of() : inheritance.matchSites(old, anchors);
    tables.pairs().addSeenSites(key, matches.values());
    addPairs(tables, key, pairs, tables.pairs().seenSites(key), Set.of());
    if (old != null) {
      inheritance.inheritHistories(old, matches);
    }
  }

  /**
   * Records the sites that a run has seen, and adds the pairs that they complete.
   *
   * @param known the version's static pairs, if an earlier transaction has read them
   */
  static void addSeenSites(Tables tables, VersionKey key, RunReport report, @Nullable Pairs known)
      throws SQLException {
    tables.versions().lock(key);
    Set<String> added = tables.pairs().addSeenSites(key, report.seen());
    if (!added.isEmpty()) {
      Pairs pairs = known != null ? known : readStaticPairs(tables, key).orElse(null);
      if (pairs != null) {
        addPairs(tables, key, pairs, added, Set.copyOf(report.hot()));
      }
    }
  }

  /** Returns true once a version has been assigned more than its first observing runs. */
  static boolean observesCheaply(Tables tables, VersionKey key) throws SQLException {
    return tables.runs().countObservations(key, Policy.FIRST_OBSERVATIONS + 1)
        > Policy.FIRST_OBSERVATIONS;
  }

  /** Adds each pair whose sites have both been seen, and which has one of {@code newSites}. */
  private static void addPairs(
      Tables tables, VersionKey key, Pairs pairs, Set<String> newSites, Set<String> hotSites)
      throws SQLException {
    Set<String> seen = tables.pairs().seenSites(key);
    List<PairTable.Candidate> candidates = new ArrayList<>();
    boolean escaped = seen.size() == newSites.size() || !observesCheaply(tables, key);
    Suspicion suspicion = Suspicion.of(tables.versions(), key, hotSites);
    for (PairGroup group : pairs.groups()) {
      List<PairSite> sites =
          group.sites().stream().filter(site -> seen.contains(site.name().toString())).toList();
      List<String> names = sites.stream().map(site -> site.name().toString()).toList();
      List<PairSite> lockless = sites.stream().map(PairSite::withoutLocks).toList();
      List<Boolean> isNew = names.stream().map(newSites::contains).toList();
      Set<String> updaters = Suspicion.updatingMethods(sites);
      for (int i = 0; i < sites.size(); i++) {
        for (int k = i; k < sites.size(); k++) {
          if ((isNew.get(i) || isNew.get(k)) && lockless.get(i).mayRaceWith(lockless.get(k))) {
            String variable = queueVariable(group, sites.get(i));
            long weight = suspicion.weigh(variable, sites.get(i), sites.get(k), updaters, escaped);
            candidates.add(
                new PairTable.Candidate(
                    new SitePairName(names.get(i), names.get(k)), variable, weight));
          }
        }
      }
    }
    tables.pairs().add(key, candidates);
  }

  /** Arrays of one kind are a single variable, so the queue distinguishes them by class. */
  private static String queueVariable(PairGroup group, PairSite first) {
    String variable = group.variable();
    return variable.endsWith("[]") ? variable + " in " + first.name().className() : variable;
  }

  /**
   * Two locks can have one name, so the store uses the names only to order pairs, never to drop
   * one.
   */
  static Pairs withoutLocks(Pairs pairs) {
    return new Pairs(
        pairs.main(),
        pairs.groups().stream()
            .map(
                group ->
                    new PairGroup(
                        group.variable(),
                        group.sites().stream().map(PairSite::withoutLocks).toList()))
            .toList());
  }

  static Optional<Pairs> readStaticPairs(Tables tables, VersionKey key) throws SQLException {
    String text = tables.versions().staticPairs(key);
    return text == null ? Optional.empty() : Optional.of(parse(text));
  }

  /** Returns the text in which static pairs are stored. */
  static String format(Pairs pairs) {
    StringWriter out = new StringWriter();
    try {
      PairsFile.write(pairs, out);
      return out.toString();
    } catch (IOException e) {
      throw new IllegalStateException(e); // A StringWriter does not fail.
    }
  }

  static Pairs parse(String text) throws SQLException {
    try {
      return PairsFile.read(text, "the pairs in the store");
    } catch (IOException | PairsFileException e) {
      throw new SQLException(e);
    }
  }
}
