package dev.redflag.production.racechaser;

import dev.redflag.instrument.config.Coverage;
import dev.redflag.production.instrument.sampling.AccessSite;
import dev.redflag.production.runtime.racechaser.Chaser;
import dev.redflag.production.runtime.sampling.ArmedSite;
import dev.redflag.runtime.site.SiteName;
import dev.redflag.runtime.site.SitePair;
import dev.redflag.runtime.site.Sites;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds the two accesses that a pair names in the classes as they are loaded, and has them armed. A
 * pair that names none, or none that can race, is given up in a sentence.
 */
final class PairSelector {
  /** The number of the pair among those of the run. */
  private final int index;

  private final Chaser chaser;
  private final Coverage coverage;
  private final Consumer<String> says;

  /** All that was armed once, with the numbers of the hooks. Guarded by this, as all below. */
  private final Map<AccessSite, Integer> numbers = new HashMap<>();

  private final Map<AccessSite, ArmedSite> sites = new LinkedHashMap<>();

  /** Accesses that are known to the runtime: the classes of findings are told by all of a field. */
  private final Map<AccessSite, Integer> registered = new HashMap<>();

  private final Set<String> counted = new HashSet<>();

  private final NamedPair named;

  /** Whether the chase was given up. */
  private boolean over;

  PairSelector(SitePair pair, int index, Chaser chaser, Coverage coverage, Consumer<String> says) {
    this.index = index;
    this.named = new NamedPair(pair);
    this.chaser = chaser;
    this.coverage = coverage;
    this.says = says;
  }

  /** Whether a class, given by its binary name, holds one of the two accesses. */
  boolean concerns(String className) {
    return named.concerns(className);
  }

  /** Returns the accesses of a class that get hooks, with their numbers. */
  synchronized Map<AccessSite, Integer> armed(String className, List<AccessSite> accesses) {
    Map<AccessSite, Integer> armed = new HashMap<>();
    if (over || chaser.isOver()) {
      return armed;
    }
    named.find(className, accesses);
    if (named.problem() != null) {
      giveUp(named.problem());
      return armed;
    }
    for (AccessSite site : named.both()) {
      if (site.className().equals(className)) {
        arm(site, accesses, armed);
      }
    }
    if (!armed.isEmpty() && counted.add(className)) {
      coverage.woven(true);
    }
    return armed;
  }

  private void arm(AccessSite site, List<AccessSite> accesses, Map<AccessSite, Integer> into) {
    Integer number = numbers.get(site);
    if (number == null) {
      for (AccessSite access : accesses) {
        if (!access.isElement() && access.field().equals(site.field())) {
          register(access);
        }
      }
      ArmedSite made = site.armed(register(site));
      number = chaser.arm(made, named.first().contains(site), named.second().contains(site), index);
      numbers.put(site, number);
      sites.put(site, made);
    }
    if (number != 0 && !chaser.isHot(number)) {
      into.put(site, number);
    }
  }

  private int register(AccessSite access) {
    return registered.computeIfAbsent(access, a -> Sites.register(a.site()));
  }

  /** Gives up because a class of the pair gets no hooks. */
  synchronized void refused(String className, String reason) {
    named.refuseClass(className, reason);
    giveUp(named.problem());
  }

  /** Ends the chase with a sentence, unless it ended before. */
  synchronized void giveUp(String reason) {
    if (!over) {
      over = true;
      chaser.giveUp(index);
      says.accept("the pair cannot be checked: " + reason + ".");
    }
  }

  /** Gives up where an access has turned out to be one that cannot race. */
  synchronized void checkFields() {
    Set<AccessSite> safe = new HashSet<>();
    for (Map.Entry<AccessSite, ArmedSite> armed : sites.entrySet()) {
      ArmedSite site = armed.getValue();
      if (site.safe() != null) {
        safe.add(armed.getKey());
        if (!named.conflictsWithout(safe)) {
          giveUp(SiteName.of(site.site, site.write) + " cannot race: " + site.safe());
        }
      }
    }
  }

  /** Reports the pair if one of its classes was never loaded. */
  synchronized void reportMissing() {
    String missing = over ? null : named.missing();
    if (missing != null) {
      says.accept(missing);
    }
  }
}
