package dev.redflag.agent.options;

import dev.redflag.detectors.ProductionNames;
import dev.redflag.runtime.site.SiteName;
import dev.redflag.runtime.site.SiteNameException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What a run samples, and what it may spend.
 *
 * @param rate accesses to sample a second
 * @param maxShare share of the run's time, 0 to 1, that waiting and reweaving may take
 * @param delayMillis how long a thread waits at most
 * @param seed from which all chance is made
 * @param uniform whether all accesses are equally likely to be chosen
 * @param sites the accesses to sample; empty where they are chosen by chance
 * @param forMillis how long to sample; 0 for until the end
 */
public record CollideOptions(
    double rate,
    double maxShare,
    int delayMillis,
    long seed,
    boolean uniform,
    List<SiteName> sites,
    long forMillis) {
  /** Accesses a second where nothing is said. */
  private static final double RATE = 10;

  /** The delay where none is given, in milliseconds (section 3.2.3). */
  private static final int DELAY_MILLIS = 15;

  private static final double HIGHEST_RATE = 10_000;

  /**
   * Returns true if threads pause after near misses, and not at uniformly chosen or named sites.
   */
  public boolean watchesNearMisses() {
    return rate > 0 && !uniform && sites.isEmpty();
  }

  /** Those of a run that samples; null for every other run. */
  static CollideOptions of(String detector, Map<Option, String> texts) throws OptionException {
    if (!detector.equals(ProductionNames.DATA_COLLIDER)) {
      refuse(
          List.of(Option.RATE, Option.CHOICE, Option.SITES),
          "detector 'datacollider'",
          detector,
          texts);
      if (!detector.equals(ProductionNames.RACE_CHASER) && !ExploreOptions.takesLimits(texts)) {
        String those = "detector 'racechaser' or 'datacollider'";
        refuse(List.of(Option.FOR), those, detector, texts);
      }
      return null;
    }
    Options.refuseRecord(detector, texts);
    if (texts.containsKey(Option.CHOICE) && texts.containsKey(Option.SITES)) {
      throw new OptionException("option 'choice' cannot be combined with option 'sites'");
    }
    return new CollideOptions(
        rate(texts.get(Option.RATE)),
        ChaseOptions.share(texts.get(Option.BUDGET)),
        ChaseOptions.delay(texts.get(Option.DELAY), DELAY_MILLIS),
        ChaseOptions.seed(texts.get(Option.SEED)),
        isUniform(texts.getOrDefault(Option.CHOICE, "suspects")),
        sites(texts.get(Option.SITES)),
        millis(texts.get(Option.FOR)));
  }

  private static void refuse(
      List<Option> options, String with, String detector, Map<Option, String> texts)
      throws OptionException {
    for (Option option : options) {
      if (texts.containsKey(option)) {
        throw new OptionException(
            "option '"
                + option.key()
                + "' requires "
                + with
                + ", but the detector is '"
                + detector
                + "'");
      }
    }
  }

  private static boolean isUniform(String text) throws OptionException {
    if (!text.equalsIgnoreCase("uniform") && !text.equalsIgnoreCase("suspects")) {
      throw OptionException.invalid("choice", text, "suspects or uniform");
    }
    return text.equalsIgnoreCase("uniform");
  }

  static double rate(String text) throws OptionException {
    if (text == null) {
      return RATE;
    }
    try {
      double rate = Double.parseDouble(text);
      if (rate >= 0 && rate <= HIGHEST_RATE) {
        return rate;
      }
    } catch (NumberFormatException e) {
      // said below
    }
    throw OptionException.invalid("rate", text, "a number from 0 to 10000 (samples per second)");
  }

  static List<SiteName> sites(String text) throws OptionException {
    List<SiteName> sites = new ArrayList<>();
    if (text != null) {
      String[] names = text.split(",");
      if (names.length == 0) {
        throw OptionException.invalid(
            "sites", text, "names of accesses, as in the 'Pair:' line of a finding");
      }
      for (String site : names) {
        try {
          sites.add(SiteName.parse(site));
        } catch (SiteNameException e) {
          throw new OptionException("option 'sites': " + e.getMessage());
        }
      }
    }
    return List.copyOf(sites);
  }

  /** Reads a number of seconds, {@code 60s} or {@code 60}, or of minutes, {@code 5m}. */
  static long millis(String text) throws OptionException {
    if (text == null) {
      return 0;
    }
    boolean minutes = text.endsWith("m");
    String number = minutes || text.endsWith("s") ? text.substring(0, text.length() - 1) : text;
    int count = OptionValues.wholeNumber(number, Integer.MAX_VALUE);
    if (count > 0) {
      return count * (minutes ? 60_000L : 1_000L);
    }
    throw OptionException.invalid("for", text, "a time like 60s or 5m");
  }
}
