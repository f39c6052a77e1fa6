package dev.redflag.agent.options;

import dev.redflag.detectors.DetectorCatalog;
import dev.redflag.detectors.ProductionNames;
import dev.redflag.instrument.config.Optimization;
import dev.redflag.instrument.config.Pruning;
import dev.redflag.runtime.site.SiteName;
import dev.redflag.runtime.site.SiteNameException;
import dev.redflag.runtime.site.SitePair;
import dev.redflag.text.Excerpt;
import dev.redflag.text.Spelling;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** The parsers of the option values that name detectors, optimizations, classes and sites. */
@NullMarked
final class NameValues {
  private static final int MAX_PAIRS = 16;

  private static final List<String> PRODUCTION_DETECTORS =
      List.of(
          ProductionNames.RACE_CHASER,
          ProductionNames.DATA_COLLIDER,
          ProductionNames.CAPER,
          ProductionNames.LITE_HB,
          ProductionNames.FULL_HB,
          ProductionNames.LITE_HB + ProductionNames.TRACKING_ONLY,
          ProductionNames.FULL_HB + ProductionNames.TRACKING_ONLY);

  private NameValues() {}

  static String detector(String name) throws OptionException {
    String problem = PRODUCTION_DETECTORS.contains(name) ? null : DetectorCatalog.problem(name);
    if (problem == null) {
      return name;
    }
    String message = "option 'detector' is '" + Excerpt.of(name) + "', but " + Excerpt.of(problem);
    if (!DetectorCatalog.isKnown(name)) {
      List<String> names = new ArrayList<>(List.of(DetectorCatalog.names()));
      names.addAll(PRODUCTION_DETECTORS);
      message += ", " + String.join(", ", PRODUCTION_DETECTORS) + Spelling.hint(name, names);
    }
    throw new OptionException(message);
  }

  static Pruning pruning(String text) throws OptionException {
    if (text.equals("on") || text.equals("off")) {
      return text.equals("on") ? Pruning.ON : Pruning.OFF;
    }
    Map<String, Optimization> words = new TreeMap<>();
    for (Optimization optimization : Optimization.values()) {
      words.put(optimization.offWord(), optimization);
    }
    Pruning pruning = Pruning.ON;
    for (String word : text.split(":", -1)) {
      Optimization named = words.get(word);
      if (named == null) {
        throw OptionException.invalid(
            "prune",
            text,
            "on or off, or a colon-separated list of these: "
                + String.join(", ", words.keySet())
                + Spelling.hint(word, words.keySet()));
      }
      pruning = pruning.without(named);
    }
    return pruning;
  }

  static String classes(String option, String text) throws OptionException {
    for (String pattern : text.split(":", -1)) {
      for (int i = 0; i < pattern.length(); i++) {
        char c = pattern.charAt(i);
        if (!Character.isJavaIdentifierPart(c) && ".*?-".indexOf(c) < 0) {
          throw new OptionException(
              "option '"
                  + option
                  + "' has '"
                  + Excerpt.of(String.valueOf(c))
                  + "' in '"
                  + Excerpt.of(pattern)
                  + "', but takes class names with * and ?, like com.acme.*, separated by colons or commas");
        }
      }
    }
    return text;
  }

  /** Parses pairs that are separated by semicolons. */
  static List<SitePair> pairs(String text) throws OptionException {
    String[] parts = text.split(";", -1);
    if (parts.length > MAX_PAIRS) {
      throw new OptionException(
          "option 'pair' has " + parts.length + " pairs, but takes at most " + MAX_PAIRS);
    }
    try {
      List<SitePair> pairs = new ArrayList<>();
      for (String part : parts) {
        pairs.add(SitePair.parse(part));
      }
      return List.copyOf(pairs);
    } catch (SiteNameException e) {
      throw new OptionException("option 'pair': " + e.getMessage());
    }
  }

  static List<SiteName> sites(String text) throws OptionException {
    List<String> names = List.of(text.split(","));
    if (names.isEmpty()) {
      throw OptionException.invalid(
          "sites", text, "names of accesses, as in the 'Pair:' line of a finding");
    }
    try {
      List<SiteName> sites = new ArrayList<>();
      for (String name : names) {
        sites.add(SiteName.parse(name));
      }
      return List.copyOf(sites);
    } catch (SiteNameException e) {
      throw new OptionException("option 'sites': " + e.getMessage());
    }
  }
}
