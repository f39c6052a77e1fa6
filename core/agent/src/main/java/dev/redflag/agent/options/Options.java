package dev.redflag.agent.options;

import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.detectors.DetectorCatalog;
import dev.redflag.detectors.ProductionNames;
import dev.redflag.instrument.config.Optimization;
import dev.redflag.instrument.config.Pruning;
import dev.redflag.runtime.config.RuntimeConfig;
import dev.redflag.runtime.site.SitePair;
import dev.redflag.text.Excerpt;
import dev.redflag.text.Spelling;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The options in force, checked.
 *
 * @param detector name of the detector
 * @param includes patterns of the classes to check, between colons; empty for all
 * @param excludes patterns of more classes not to check, between colons
 * @param onlyProject whether the classes of dependencies are left unchecked
 * @param json where findings go, with {@code %p} in it perhaps; null for nowhere
 * @param record where the trace goes, with {@code %p} in it perhaps; null for nowhere
 * @param session where findings go as they are made, with {@code %p} in it perhaps, or null
 * @param report folder into which {@code redflag run} writes its reports, or null
 * @param sourceRoots folders of the program's sources for those reports
 * @param suppressions where suppressions come from: files, all of which can be read
 * @param rules files of ordering rules, all of which can be read
 * @param pruning whether checks are left out that no run can need
 * @param history how many accesses of a thread keep their call chains
 * @param aim files of findings whose places keep theirs from the start, all of which can be read
 * @param values whether findings tell the values of primitive accesses
 * @param mbean whether the findings so far are told over JMX
 * @param stats whether the detector's counters are printed at the end
 * @param haltOnRace whether the first finding ends the program
 * @param classDump folder for woven classes, or null
 * @param cache the options of the class cache; null if it is off
 * @param verbose whether more is printed
 * @param launch folder shared with {@code redflag run}, or null
 * @param deep the directory in which tests are logged for {@code redflag deep}, or null
 * @param repeat the encoded tests of a command that {@code redflag deep} has printed, or null
 * @param chase what the detector racechaser chases; null for every other detector
 * @param pair what the detectors litehb and fullhb check; null for every other detector
 * @param collide how the detector datacollider samples; null for every other detector
 * @param caper the pairs file; null if none is given
 * @param fast the options of fast mode; null in precise mode
 * @param schedule the analyses that look beyond the observed schedule
 * @param explore the options of schedule exploration
 * @param twins the options of running tests as twins
 * @param reporting which findings matter, and how they are reported
 * @param exitCode exit status of {@code redflag run} where a race was found
 */
public record Options(
    String detector,
    String includes,
    String excludes,
    boolean onlyProject,
    String json,
    String record,
    String session,
    Path report,
    List<Path> sourceRoots,
    Suppressions.Sources suppressions,
    List<Path> rules,
    Pruning pruning,
    int history,
    List<Path> aim,
    boolean values,
    boolean mbean,
    boolean stats,
    boolean haltOnRace,
    Path classDump,
    CacheOptions cache,
    boolean verbose,
    Path launch,
    Path deep,
    String repeat,
    ChaseOptions chase,
    SitePair pair,
    CollideOptions collide,
    CaperOptions caper,
    FastOptions fast,
    ScheduleOptions schedule,
    ExploreOptions explore,
    TwinOptions twins,
    ReportingOptions reporting,
    int exitCode) {
  /** Exit status where a race was found, unless the user wants another. */
  public static final int RACE_FOUND = 66;

  /** The detectors that do not see all events; they have a weave of their own. */
  static final List<String> OF_SOME_EVENTS =
      List.of(
          ProductionNames.RACE_CHASER,
          ProductionNames.DATA_COLLIDER,
          ProductionNames.CAPER,
          ProductionNames.LITE_HB,
          ProductionNames.FULL_HB,
          ProductionNames.LITE_HB + ProductionNames.TRACKING_ONLY,
          ProductionNames.FULL_HB + ProductionNames.TRACKING_ONLY);

  /** Checks texts and makes options of them. */
  public static Options of(Map<Option, String> texts) throws OptionException {
    refuseOneFile(texts);
    ScheduleOptions schedule = ScheduleOptions.of(texts);
    return new Options(
        detector(texts.getOrDefault(Option.DETECTOR, DetectorCatalog.DEFAULT)),
        patterns(Option.INCLUDES, texts.getOrDefault(Option.INCLUDES, "")),
        patterns(Option.EXCLUDES, texts.getOrDefault(Option.EXCLUDES, "")),
        flag(Option.ONLY_PROJECT, texts),
        file(Option.JSON, texts.get(Option.JSON)),
        file(Option.RECORD, texts.get(Option.RECORD)),
        file(Option.SESSION, texts.get(Option.SESSION)),
        report(texts.get(Option.REPORT)),
        sourceRoots(texts.get(Option.SOURCE_ROOT)),
        new Suppressions.Sources(
            files(Option.SUPPRESSIONS, "suppression file", texts.get(Option.SUPPRESSIONS)),
            path(Option.BASELINE, texts.get(Option.BASELINE)),
            !flag(Option.NO_SHIPPED_SUPPRESSIONS, texts)),
        files(Option.RULES, "rule file", texts.get(Option.RULES)),
        schedule.restrict(pruning(texts.getOrDefault(Option.PRUNE, "on"))),
        history(texts.get(Option.HISTORY)),
        files(Option.AIM, "session", texts.get(Option.AIM)),
        !flag(Option.NO_VALUES, texts),
        flag(Option.MBEAN, texts),
        flag(Option.STATS, texts),
        flag(Option.HALT_ON_RACE, texts),
        path(Option.CLASSDUMPDIR, texts.get(Option.CLASSDUMPDIR)),
        CacheOptions.of(texts),
        flag(Option.VERBOSE, texts),
        path(Option.LAUNCH, texts.get(Option.LAUNCH)),
        path(Option.DEEP, texts.get(Option.DEEP)),
        texts.get(Option.REPEAT),
        ChaseOptions.of(texts.getOrDefault(Option.DETECTOR, DetectorCatalog.DEFAULT), texts),
        ChaseOptions.ordered(texts.getOrDefault(Option.DETECTOR, DetectorCatalog.DEFAULT), texts),
        CollideOptions.of(texts.getOrDefault(Option.DETECTOR, DetectorCatalog.DEFAULT), texts),
        CaperOptions.of(texts.getOrDefault(Option.DETECTOR, DetectorCatalog.DEFAULT), texts),
        FastOptions.of(texts.getOrDefault(Option.DETECTOR, DetectorCatalog.DEFAULT), texts),
        schedule,
        ExploreOptions.of(texts),
        TwinOptions.of(texts),
        ReportingOptions.of(texts),
        exitCode(texts.get(Option.EXIT_CODE)));
  }

  /** Checks one value on its own, so that the caller can say where it was written. */
  static void check(Option option, String text) throws OptionException {
    switch (option) {
      case DETECTOR -> detector(text);
      case MODE -> FastOptions.isFast(text);
      case RETIRE_AFTER -> FastOptions.retireAfter(text);
      case INCLUDES, EXCLUDES, THREAD_SAFE -> patterns(option, text);
      case JSON, RECORD, SESSION -> file(option, text);
      case SUPPRESSIONS -> files(option, "suppression file", text);
      case RULES -> files(option, "rule file", text);
      case SOURCE_ROOT -> sourceRoots(text);
      case CACHE -> CacheOptions.isOn(text);
      case PRUNE -> pruning(text);
      case HISTORY -> history(text);
      case EXIT_CODE -> exitCode(text);
      case SCHEDULES, JOBS -> ExploreOptions.count(option, text);
      case PAIR -> ChaseOptions.pairs(text);
      case BUDGET -> ChaseOptions.share(text);
      case DELAY -> ChaseOptions.delay(text, 0);
      case SEED -> ChaseOptions.seed(text);
      case RATE -> CollideOptions.rate(text);
      case SITES -> CollideOptions.sites(text);
      case FOR -> CollideOptions.millis(text);
      case TOTAL -> ExploreOptions.totalMillis(text);
      case MAX_STALL -> StallOptions.millis(text);
      default -> {
        if (option.type() == Option.Type.FLAG) {
          flag(option, Map.of(option, text));
        }
      }
    }
  }

  private static String detector(String name) throws OptionException {
    if (OF_SOME_EVENTS.contains(name)) {
      return name;
    }
    String problem = DetectorCatalog.problem(name);
    if (problem == null) {
      return name;
    }
    boolean unknown = problem.startsWith("must be one of");
    List<String> names = new ArrayList<>(List.of(DetectorCatalog.names()));
    names.addAll(OF_SOME_EVENTS);
    throw new OptionException(
        "option 'detector' is '"
            + Excerpt.of(name)
            + "', but "
            + Excerpt.of(problem)
            + (unknown
                ? ", " + String.join(", ", OF_SOME_EVENTS) + Spelling.hint(name, names)
                : ""));
  }

  /** A trace is of all events, of which a detector that samples gets none. */
  static void refuseRecord(String detector, Map<Option, String> texts) throws OptionException {
    if (texts.containsKey(Option.RECORD)) {
      throw new OptionException(
          "option 'record' needs a detector that sees all events, which '"
              + detector
              + "' does not");
    }
  }

  /** Of several outputs in one file, the last would replace what the others wrote. */
  private static void refuseOneFile(Map<Option, String> texts) throws OptionException {
    Map<Path, Option> files = new HashMap<>();
    for (Option option : List.of(Option.JSON, Option.RECORD, Option.SESSION)) {
      Path file = path(option, texts.get(option));
      if (file == null || Files.exists(file) && !Files.isRegularFile(file)) {
        continue; // a device takes them all, and a folder is refused for what it is
      }
      Option other = files.putIfAbsent(file.toAbsolutePath().normalize(), option);
      if (other != null) {
        throw new OptionException(
            "options '"
                + other.key()
                + "' and '"
                + option.key()
                + "' both name the file '"
                + texts.get(option)
                + "'; give each a file of its own");
      }
    }
  }

  static String patterns(Option option, String text) throws OptionException {
    for (String pattern : text.split(":")) {
      for (int i = 0; i < pattern.length(); i++) {
        char c = pattern.charAt(i);
        if (!Character.isJavaIdentifierPart(c) && ".*?-".indexOf(c) < 0) {
          throw new OptionException(
              "option '"
                  + option.key()
                  + "' has '"
                  + Excerpt.of(String.valueOf(c))
                  + "' in '"
                  + Excerpt.of(pattern)
                  + "', but takes class names with * and ?, like com.acme.*, separated by"
                  + " colons or commas");
        }
      }
    }
    return text;
  }

  private static String file(Option option, String text) throws OptionException {
    if (text != null) {
      Path file = path(option, text.replace("%p", "0"));
      if (Files.isDirectory(file)) {
        throw new OptionException(
            "option '"
                + option.key()
                + "' names a directory, '"
                + Excerpt.of(text)
                + "', not a file");
      }
    }
    return text;
  }

  private static Path report(String text) throws OptionException {
    Path folder = path(Option.REPORT, text);
    if (folder != null && Files.exists(folder) && !Files.isDirectory(folder)) {
      throw new OptionException(
          "option 'report' names a file, '" + Excerpt.of(text) + "', not a directory");
    }
    return folder;
  }

  private static List<Path> sourceRoots(String text) throws OptionException {
    List<Path> folders = new ArrayList<>();
    if (text != null) {
      for (String name : text.split(File.pathSeparator)) {
        Path folder = path(Option.SOURCE_ROOT, name);
        if (!Files.isDirectory(folder)) {
          throw new OptionException(
              "the source root '" + Excerpt.of(name) + "' is not a directory; check its path");
        }
        folders.add(folder);
      }
    }
    return List.copyOf(folders);
  }

  private static List<Path> files(Option option, String what, String text) throws OptionException {
    List<Path> files = new ArrayList<>();
    if (text != null) {
      for (String name : text.split(File.pathSeparator)) {
        Path file = path(option, name);
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
          throw new OptionException(
              "cannot read the " + what + " '" + Excerpt.of(name) + "'; check its path");
        }
        files.add(file);
      }
    }
    return List.copyOf(files);
  }

  private static Pruning pruning(String text) throws OptionException {
    if (text.equals("on") || text.equals("off")) {
      return text.equals("on") ? Pruning.DEFAULT : Pruning.OFF;
    }
    Map<String, Optimization> words = new TreeMap<>();
    for (Optimization optimization : Optimization.values()) {
      words.put(optimization.offWord(), optimization);
      if (!Pruning.DEFAULT.has(optimization)) {
        words.put(optimization.word(), optimization);
      }
    }
    Pruning pruning = Pruning.DEFAULT;
    for (String word : text.split(":", -1)) {
      if (!words.containsKey(word)) {
        throw OptionException.invalid(
            "prune",
            text,
            "on or off, or a colon-separated list of these: "
                + String.join(", ", words.keySet())
                + Spelling.hint(word, words.keySet()));
      }
      Optimization named = words.get(word);
      pruning = word.equals(named.word()) ? pruning.with(named) : pruning.without(named);
    }
    return pruning;
  }

  /** Returns the value of a flag, which is off unless it is given. */
  public static boolean flag(Option option, Map<Option, String> texts) throws OptionException {
    String text = texts.getOrDefault(option, "false");
    switch (text) {
      case "true", "on", "yes", "":
        return true;
      case "false", "off", "no":
        return false;
      default:
        throw OptionException.invalid(
            option.key(), text, option.type() == Option.Type.FLAG ? "true or false" : "on or off");
    }
  }

  private static int history(String text) throws OptionException {
    int max = RuntimeConfig.MAX_HISTORY_SIZE;
    int accesses =
        text == null ? RuntimeConfig.DEFAULT_HISTORY_SIZE : OptionValues.wholeNumber(text, max);
    if (accesses >= 1) {
      return accesses;
    }
    throw OptionException.invalid("history", text, "a number of accesses from 1 to " + max);
  }

  private static int exitCode(String text) throws OptionException {
    int code = text == null ? RACE_FOUND : OptionValues.wholeNumber(text, 255);
    if (code >= 0) {
      return code;
    }
    throw OptionException.invalid("exit-code", text, "a number from 0 to 255");
  }

  static Path path(Option option, String text) throws OptionException {
    if (text == null) {
      return null;
    }
    if (text.isEmpty()) {
      throw new OptionException("option '" + option.key() + "' is empty; give it a path");
    }
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      throw new OptionException(
          "option '" + option.key() + "' is '" + Excerpt.of(text) + "', which is not a path");
    }
  }
}
