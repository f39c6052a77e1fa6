package dev.redflag.agent.mode.caper;

import dev.redflag.runtime.site.SiteName;
import dev.redflag.runtime.site.SiteNameException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** The sites that no run has seen, by class. Their names are parsed when their class loads. */
@NullMarked
final class UnseenSites implements Function<String, Map<SiteName, Integer>> {
  private final List<String> names;
  private final Map<String, List<Integer>> byClass = new HashMap<>();

  /** Indexes the sites, whose numbers are their positions in the list. */
  UnseenSites(List<String> names) {
    this.names = names;
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      int method = Math.max(0, name.lastIndexOf('.', name.lastIndexOf('(')));
      byClass.computeIfAbsent(name.substring(0, method), key -> new ArrayList<>()).add(i);
    }
  }

  /** Returns the sites of a class with their numbers, given its internal name. */
  @Override
  public Map<SiteName, Integer> apply(String className) {
    Map<SiteName, Integer> sites = new HashMap<>();
    for (int number : byClass.getOrDefault(className.replace('/', '.'), List.of())) {
      try {
        sites.put(SiteName.parse(names.get(number)), number);
      } catch (SiteNameException e) {
        throw new IllegalArgumentException(e);
      }
    }
    return sites;
  }
}
