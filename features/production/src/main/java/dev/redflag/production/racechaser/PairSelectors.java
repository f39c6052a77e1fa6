package dev.redflag.production.racechaser;

import dev.redflag.instrument.config.Coverage;
import dev.redflag.production.instrument.sampling.AccessSite;
import dev.redflag.production.reweave.SiteSelector;
import dev.redflag.production.runtime.racechaser.Chaser;
import dev.redflag.runtime.site.SitePair;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Arms the sites of all pairs that a run tests. */
@NullMarked
final class PairSelectors implements SiteSelector {
  private final List<PairSelector> selectors = new ArrayList<>();
  private final Set<String> classes = new HashSet<>();

  PairSelectors(List<SitePair> pairs, Chaser chaser, Coverage coverage, Consumer<String> says) {
    for (SitePair pair : pairs) {
      Consumer<String> ofPair =
          pairs.size() == 1 ? says : sentence -> says.accept("for " + pair + ", " + sentence);
      selectors.add(new PairSelector(pair, selectors.size(), chaser, coverage, ofPair));
      classes.addAll(NamedPair.classes(pair));
    }
  }

  /** Returns the internal names of the classes that hold the pairs. */
  Set<String> classes() {
    return classes;
  }

  /** Returns the binary names of the classes that hold the pairs. */
  Set<String> classNames() {
    return classes.stream().map(name -> name.replace('/', '.')).collect(Collectors.toSet());
  }

  /** The JVM asks this for every class, so it must not need a class that is not loaded yet. */
  @Override
  public boolean concerns(String internalName) {
    return classes.contains(internalName);
  }

  @Override
  public Map<AccessSite, Integer> armed(String className, List<AccessSite> accesses) {
    Map<AccessSite, Integer> armed = new HashMap<>();
    for (PairSelector selector : of(className)) {
      armed.putAll(selector.armed(className, accesses));
    }
    return armed;
  }

  @Override
  public void ofJdk(String className) {
    refused(className, NamedPair.OF_JDK);
  }

  @Override
  public void refused(String className, String reason) {
    for (PairSelector selector : of(className)) {
      selector.refused(className, reason);
    }
  }

  /** Gives up the pairs whose fields have turned out to be final or volatile. */
  void checkFields() {
    selectors.forEach(PairSelector::checkFields);
  }

  /** Reports each pair whose class was never loaded. */
  void reportMissing() {
    selectors.forEach(PairSelector::reportMissing);
  }

  private List<PairSelector> of(String className) {
    List<PairSelector> concerned = new ArrayList<>();
    for (PairSelector selector : selectors) {
      if (selector.concerns(className)) {
        concerned.add(selector);
      }
    }
    return concerned;
  }
}
