package dev.redflag.agent.options;

import dev.redflag.detectors.ProductionNames;
import dev.redflag.runtime.site.SiteNameException;
import dev.redflag.runtime.site.SitePair;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What a run chases, and what it may spend.
 *
 * @param pairs the pairs of accesses, at least one
 * @param maxShare share of the run's time, 0 to 1, in which a thread may be waiting
 * @param delayMillis how long a thread waits
 * @param seed from which all chance is made
 * @param forMillis how long to chase; 0 for until the end
 */
public record ChaseOptions(
    List<SitePair> pairs, double maxShare, int delayMillis, long seed, long forMillis) {
  private static final int MAX_PAIRS = 16;
  private static final int LONGEST_DELAY = 1_000;

  /** r_max where none is given. */
  private static final double MAX_SHARE = 0.05;

  /** t_delay where none is given, in milliseconds. */
  private static final int DELAY_MILLIS = 10;

  /** Returns the first pair. */
  public SitePair pair() {
    return pairs.get(0);
  }

  /** Those of a run that chases a pair; null for every other run. */
  static ChaseOptions of(String detector, Map<Option, String> texts) throws OptionException {
    String pair = texts.get(Option.PAIR);
    if (!detector.equals(ProductionNames.RACE_CHASER)) {
      if (pair != null && !ProductionNames.isLiteOrFullHb(detector)) {
        throw new OptionException(
            "option 'pair' requires detector 'racechaser', 'litehb' or 'fullhb', but the"
                + " detector is '"
                + detector
                + "'");
      }
      refuseWithoutSampling(detector, texts);
      return null;
    }
    return new ChaseOptions(
        pairs(detector, texts),
        share(texts.get(Option.BUDGET)),
        delay(texts.get(Option.DELAY), DELAY_MILLIS),
        seed(texts.get(Option.SEED)),
        CollideOptions.millis(texts.get(Option.FOR)));
  }

  /** The pair of a run that tracks order and checks that pair; null for every other run. */
  static SitePair ordered(String detector, Map<Option, String> texts) throws OptionException {
    if (!ProductionNames.isLiteOrFullHb(detector)) {
      return null;
    }
    List<SitePair> pairs = pairs(detector, texts);
    if (pairs.size() > 1) {
      throw new OptionException(
          "option 'pair' has several pairs, which only detector 'racechaser' takes");
    }
    return pairs.get(0);
  }

  private static List<SitePair> pairs(String detector, Map<Option, String> texts)
      throws OptionException {
    String pair = texts.get(Option.PAIR);
    if (pair == null) {
      throw new OptionException(
          "detector '"
              + detector
              + "' needs the option 'pair', two sites as in the 'Pair:' line of a finding");
    }
    Options.refuseRecord(detector, texts);
    return pairs(pair);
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

  /** What those detectors may spend is nothing to the others, which see all accesses. */
  private static void refuseWithoutSampling(String detector, Map<Option, String> texts)
      throws OptionException {
    for (Option option : List.of(Option.BUDGET, Option.DELAY, Option.SEED)) {
      boolean isBudget = option == Option.BUDGET;
      if (texts.containsKey(option)
          && !detector.equals(ProductionNames.DATA_COLLIDER)
          && !detector.equals(ProductionNames.CAPER) // All runs of a fleet share their options.
          && !(option == Option.SEED && ExploreOptions.takesLimits(texts))
          && !(isBudget && FastOptions.isFast(texts.get(Option.MODE)))) {
        throw new OptionException(
            "option '"
                + option.key()
                + "' requires "
                + (isBudget ? "mode 'fast', or " : "")
                + "detector 'racechaser' or 'datacollider', but the detector is '"
                + detector
                + "'"
                + (option == Option.SEED
                    ? "; exploration needs the default detector in precise mode"
                    : ""));
      }
    }
  }

  static double share(String text) throws OptionException {
    if (text == null) {
      return MAX_SHARE;
    }
    String number = text.endsWith("%") ? text.substring(0, text.length() - 1) : text;
    try {
      double percent = Double.parseDouble(number);
      if (percent >= 0 && percent <= 100) {
        return percent / 100;
      }
    } catch (NumberFormatException e) {
      // said below
    }
    throw OptionException.invalid("budget", text, "a percentage from 0 to 100, like 5%");
  }

  static int delay(String text, int byDefault) throws OptionException {
    int millis = text == null ? byDefault : OptionValues.wholeNumber(text, LONGEST_DELAY);
    if (millis >= 1) {
      return millis;
    }
    throw OptionException.invalid(
        "delay", text, "a number of milliseconds from 1 to " + LONGEST_DELAY);
  }

  static long seed(String text) throws OptionException {
    try {
      return text == null ? System.nanoTime() : Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw OptionException.invalid("seed", text, "a whole number");
    }
  }
}
