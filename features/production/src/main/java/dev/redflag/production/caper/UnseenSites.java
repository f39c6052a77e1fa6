package dev.redflag.production.caper;

import dev.redflag.instrument.cache.Checksums;
import dev.redflag.runtime.site.SiteName;
import dev.redflag.runtime.site.SiteNameException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The sites that no run has seen, by class. Their names are parsed when their class loads. */
@NullMarked
final class UnseenSites {
  private final List<String> names;
  private final Map<String, List<Integer>> byClass = new HashMap<>();

  /**
   * Indexes the unseen sites. A site's number is its position among all, so it is the same in each
   * run.
   */
  UnseenSites(List<String> names, Set<String> seen) {
    this.names = names;
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      if (!seen.contains(name)) {
        int method = Math.max(0, name.lastIndexOf('.', name.lastIndexOf('(')));
        byClass.computeIfAbsent(name.substring(0, method), key -> new ArrayList<>()).add(i);
      }
    }
  }

  /** Returns the number of unseen sites. */
  int size() {
    return byClass.values().stream().mapToInt(List::size).sum();
  }

  /** Returns the numbers of the sites of a class, given its internal name. */
  List<Integer> numbersOf(String className) {
    return byClass.getOrDefault(className.replace('/', '.'), List.of());
  }

  /** Identifies the sites of a class and their numbers, without parsing them. */
  String checksumOf(String className) {
    StringBuilder text = new StringBuilder();
    for (int number : numbersOf(className)) {
      text.append(number).append(' ').append(names.get(number)).append('\n');
    }
    return Checksums.of(text.toString());
  }

  /** Returns the sites of a class with their numbers, given its internal name. */
  Map<SiteName, Integer> parse(String className) {
    Map<SiteName, Integer> sites = new HashMap<>();
    for (int number : numbersOf(className)) {
      try {
        sites.put(SiteName.parse(names.get(number)), number);
      } catch (SiteNameException e) {
        throw new IllegalArgumentException(e);
      }
    }
    return sites;
  }
}
