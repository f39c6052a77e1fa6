package dev.redflag.fleet.store;

import dev.redflag.fleet.SitePairName;
import dev.redflag.fleet.Version;
import dev.redflag.fleet.store.PairTable.Row;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Lets a new version inherit the seen sites and the pairs of its predecessor. */
@NullMarked
final class Inheritance {
  private final VersionTable versions;
  private final PairTable pairs;
  private final Version version;
  private final VersionKey key;

  Inheritance(Tables tables, Version version) {
    this.versions = tables.versions();
    this.pairs = tables.pairs();
    this.version = version;
    this.key = VersionKey.of(version);
  }

  /** Copies the sites and pairs of unchanged classes, and retires the predecessor's other pairs. */
  void inheritUnchanged(long now) throws SQLException {
    VersionKey old = versions.findPredecessor(key);
    if (old == null) {
      return;
    }
    versions.setPredecessor(key, old);
    Map<String, Long> oldDigests = versions.classDigests(old);
    pairs.addSeenSites(
        key, pairs.seenSites(old).stream().filter(site -> isUnchanged(site, oldDigests)).toList());
    List<SitePairName> unchanged = new ArrayList<>();
    List<SitePairName> changed = new ArrayList<>();
    // Retired pairs count too, because a version that never got any pairs may have retired them.
    for (Row row : pairs.all(old)) {
      SitePairName sites = row.sites();
      if (isUnchanged(sites.first(), oldDigests) && isUnchanged(sites.second(), oldDigests)) {
        unchanged.add(sites);
      } else {
        changed.add(sites);
      }
    }
    pairs.copy(old, key, unchanged);
    pairs.reinstateAll(old);
    pairs.retire(old, changed, now);
  }

  /**
   * Maps the predecessor's seen sites to their names in this version. A site in a changed class is
   * found by its anchor, and is omitted if that fails.
   *
   * @param anchors the anchors of this version, by site name
   */
  Map<String, String> matchSites(VersionKey old, Map<String, String> anchors) throws SQLException {
    Map<String, String> sitesByAnchor = new HashMap<>();
    anchors.forEach((site, anchor) -> sitesByAnchor.put(anchor, site));
    Map<String, String> oldAnchors = versions.anchors(old);
    Map<String, Long> oldDigests = versions.classDigests(old);
    Map<String, String> matches = new HashMap<>();
    for (String site : pairs.seenSites(old)) {
      String anchor = oldAnchors.get(site);
      if (isUnchanged(site, oldDigests)) {
        matches.put(site, site);
      } else if (anchor != null && sitesByAnchor.containsKey(anchor)) {
        matches.put(site, sitesByAnchor.get(anchor));
      }
    }
    return matches;
  }

  /** Copies the test history of the pairs whose sites {@link #matchSites} has found again. */
  void inheritHistories(VersionKey old, Map<String, String> matches) throws SQLException {
    Map<SitePairName, Long> currentTries = new HashMap<>();
    for (Row row : pairs.all(key)) {
      currentTries.put(row.sites(), row.tries());
    }
    List<SitePairName> reinstated = new ArrayList<>();
    List<Row> histories = new ArrayList<>();
    // Pairs that are not retired count too, because the old version may have run again.
    for (Row row : pairs.retiredOrTried(old)) {
      String first = matches.get(row.sites().first());
      String second = matches.get(row.sites().second());
      if (first == null || second == null) {
        continue;
      }
      SitePairName matched = new SitePairName(first, second);
      SitePairName sites =
          currentTries.containsKey(matched.reversed()) ? matched.reversed() : matched;
      Long tries = currentTries.get(sites);
      if (tries == null) {
        continue;
      }
      if (row.retired()) {
        reinstated.add(row.sites());
      }
      // A proved race may have been fixed, so its pair starts without tries and is tested first.
      if (tries == 0 && !row.proved()) {
        histories.add(new Row(sites, row.tries(), row.waits(), row.lastTry(), false, false));
      }
    }
    pairs.reinstate(old, reinstated);
    pairs.setHistories(key, histories);
  }

  private boolean isUnchanged(String site, Map<String, Long> oldDigests) {
    String className = classOf(site);
    Long digest = oldDigests.get(className);
    return digest != null && digest.equals(version.classes().get(className));
  }

  /** Returns the class of a site name such as {@code com.acme.C.m(C.java:12)#read@8}. */
  private static String classOf(String site) {
    int method = site.lastIndexOf('.', site.indexOf('('));
    return method < 0 ? site : site.substring(0, method);
  }
}
