package dev.redflag.detectors.multirace;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The settings of a selection such as {@code multirace:all:objects@com.acme:array=16@int[]}.
 *
 * @param reportsAll whether every access is checked by happens-before, whatever its lockset is
 * @param granularities the settings that choose a granularity, each with an optional type or
 *     allocation site
 */
@NullMarked
public record MultiRaceSettings(boolean reportsAll, List<String> granularities) {
  private static final String ALL = "all";

  /**
   * Parses the settings that follow the detector's name.
   *
   * @throws IllegalArgumentException if one is invalid
   */
  public static MultiRaceSettings of(String[] settings) {
    boolean all = false;
    List<String> granularities = new ArrayList<>();
    for (String setting : settings) {
      if (setting.equals(ALL)) {
        all = true;
      } else if (setting.matches("[0-9]+\\)?")) {
        throw new IllegalArgumentException(
            "needs '#' before a line number, as in objects@new=com.acme.Pool#42");
      } else if (setting.endsWith("@")) {
        throw new IllegalArgumentException(
            "needs a class, a package or an array type after '" + setting + "'");
      } else {
        Granularity.of(new String[] {withoutType(setting)});
        granularities.add(setting);
      }
    }
    MultiRaceSettings parsed = new MultiRaceSettings(all, List.copyOf(granularities));
    if (parsed.allocationSelectors().size() > Integer.SIZE) {
      throw new IllegalArgumentException("can have at most " + Integer.SIZE + " allocation sites");
    }
    return parsed;
  }

  /** Returns the allocation sites that the settings name. The index of each is its bit. */
  List<AllocationSelector> allocationSelectors() {
    List<AllocationSelector> selectors = new ArrayList<>();
    for (String setting : granularities) {
      int at = setting.indexOf('@');
      if (namesSite(setting, at)) {
        selectors.add(
            AllocationSelector.parse(
                setting.substring(at + 1 + AllocationSelector.PREFIX.length())));
      }
    }
    return selectors;
  }

  private static boolean namesSite(String setting, int at) {
    return at >= 0 && setting.startsWith(AllocationSelector.PREFIX, at + 1);
  }

  /**
   * Returns the granularity for an object. A later setting overrides an earlier one.
   *
   * @param selectors one bit for each allocation selector that matches the object's site
   */
  Granularity granularityOf(String type, int selectors) {
    List<String> chosen = new ArrayList<>();
    int bit = 1;
    for (String setting : granularities) {
      int at = setting.indexOf('@');
      if (namesSite(setting, at)) {
        if ((selectors & bit) != 0) {
          chosen.add(withoutType(setting));
        }
        bit <<= 1;
      } else if (at < 0 || isNamed(type, setting.substring(at + 1))) {
        chosen.add(withoutType(setting));
      }
    }
    return Granularity.of(chosen.toArray(new String[0]));
  }

  /** Case is ignored, because the whole selection is. A dot may stand for a nested class's $. */
  static boolean isNamed(String type, String name) {
    return (type.regionMatches(true, 0, name, 0, name.length())
            || withoutDollars(type).regionMatches(true, 0, name, 0, name.length()))
        && (type.length() == name.length() || type.charAt(name.length()) == '.');
  }

  /** Returns a binary name with dots before its nested classes, which a shell leaves alone. */
  static String withoutDollars(String name) {
    if (name.indexOf('$') < 0) {
      return name;
    }
    char[] text = name.toCharArray();
    for (int i = 1; i < text.length - 1; i++) {
      if (text[i] == '$' && text[i - 1] != '.' && text[i + 1] != '.') {
        text[i] = '.';
      }
    }
    return new String(text);
  }

  /** Returns true if no setting splits an array that another one makes a single unit. */
  boolean keepsArraysWhole() {
    for (String setting : granularities) {
      if (setting.startsWith("array=") && !withoutType(setting).equals("array=whole")) {
        return false;
      }
    }
    return granularities.contains("array=whole");
  }

  /** Returns true if some setting names a class, a package or an array type. */
  boolean namesType() {
    for (String setting : granularities) {
      int at = setting.indexOf('@');
      if (at >= 0 && !namesSite(setting, at)) {
        return true;
      }
    }
    return false;
  }

  private static String withoutType(String setting) {
    int at = setting.indexOf('@');
    return at < 0 ? setting : setting.substring(0, at);
  }
}
