package dev.redflag.agent.options;

import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.instrument.config.Pruning;
import dev.redflag.runtime.site.SitePair;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The options in force, checked. {@code parsed} has each single option; the other components
 * combine several.
 *
 * @param cache the options of the class cache; null if it is off
 * @param chase what the detector racechaser chases; null for every other detector
 * @param pair what the detectors litehb and fullhb check; null for every other detector
 * @param collide how the detector datacollider samples; null for every other detector
 * @param caper the pairs file; null if none is given
 * @param fast the options of fast mode; null in precise mode
 * @param schedule the analyses that look beyond the observed schedule
 * @param explore the options of schedule exploration
 * @param twins the options of running tests as twins
 * @param reporting which findings matter, and how they are reported
 */
public record Options(
    OptionValues parsed,
    CacheOptions cache,
    ChaseOptions chase,
    SitePair pair,
    CollideOptions collide,
    CaperOptions caper,
    FastOptions fast,
    ScheduleOptions schedule,
    ExploreOptions explore,
    TwinOptions twins,
    ReportingOptions reporting) {
  /** Exit status where a race was found, unless the user wants another. */
  public static final int RACE_FOUND = 66;

  /** Checks texts and makes options of them. */
  public static Options of(Map<Option, String> texts) throws OptionException {
    OptionValues values = OptionValues.parse(texts);
    refuseOneFile(values);
    return new Options(
        values,
        CacheOptions.of(values),
        ChaseOptions.of(values),
        ChaseOptions.ordered(values),
        CollideOptions.of(values),
        CaperOptions.of(values),
        FastOptions.of(values),
        ScheduleOptions.of(values),
        ExploreOptions.of(values),
        TwinOptions.of(values),
        ReportingOptions.of(values));
  }

  /** Returns the value of a flag, which is off unless it is given. */
  public static boolean flag(Option option, Map<Option, String> texts) throws OptionException {
    return option.type().parseBoolean(option.key(), texts.getOrDefault(option, "false"));
  }

  /** Refuses the options that repeat tests, unless this JVM is such a repetition. */
  public void requireRepetitionForSteps() throws OptionException {
    boolean exploresTests =
        explore.all() && !explore.program() && !explore.worker() && launch() == null;
    if (!repetition() && (twins.all() || twins.rows() || exploresTests)) {
      Option step = twins.all() ? Option.TWINS : twins.rows() ? Option.ROWS : Option.EXPLORE;
      throw new OptionException(
          "option '"
              + step.key()
              + "' repeats tests after their ordinary run, so give it to redflag run or to a build plugin, and not to the agent");
    }
  }

  /** Of several outputs in one file, the last would replace what the others wrote. */
  private static void refuseOneFile(OptionValues values) throws OptionException {
    Map<Path, Option> files = new HashMap<>();
    for (Option option : values.given()) {
      Path file = option.type() == ValueType.OUTPUT_FILE ? Path.of(values.text(option)) : null;
      if (file == null || Files.exists(file) && !Files.isRegularFile(file)) {
        continue; // a device takes them all
      }
      Option other = files.putIfAbsent(file.toAbsolutePath().normalize(), option);
      if (other != null) {
        throw new OptionException(
            "options '"
                + other.key()
                + "' and '"
                + option.key()
                + "' both name the file '"
                + values.text(option)
                + "'; give each a file of its own");
      }
    }
  }

  public Suppressions.Sources suppressions() {
    return new Suppressions.Sources(
        parsed.list(Option.SUPPRESSIONS, Path.class),
        parsed.path(Option.BASELINE),
        !parsed.isOn(Option.NO_SHIPPED_SUPPRESSIONS));
  }

  public Pruning pruning() {
    return schedule.restrict(parsed.get(Option.PRUNE, Pruning.class));
  }

  public String detector() {
    return parsed.text(Option.DETECTOR);
  }

  public String includes() {
    return parsed.joinedPatterns(Option.INCLUDES);
  }

  public String excludes() {
    return parsed.joinedPatterns(Option.EXCLUDES);
  }

  public boolean onlyProject() {
    return parsed.isOn(Option.ONLY_PROJECT);
  }

  public String json() {
    return parsed.text(Option.JSON);
  }

  public String record() {
    return parsed.text(Option.RECORD);
  }

  public String session() {
    return parsed.text(Option.SESSION);
  }

  public Path report() {
    return parsed.path(Option.REPORT);
  }

  public List<Path> sourceRoots() {
    return parsed.list(Option.SOURCE_ROOT, Path.class);
  }

  public List<Path> rules() {
    return parsed.list(Option.RULES, Path.class);
  }

  public int history() {
    return parsed.count(Option.HISTORY);
  }

  public List<Path> aim() {
    return parsed.list(Option.AIM, Path.class);
  }

  /** Whether findings show the values of primitive accesses. */
  public boolean values() {
    return !parsed.isOn(Option.NO_VALUES);
  }

  public boolean mbean() {
    return parsed.isOn(Option.MBEAN);
  }

  public boolean stats() {
    return parsed.isOn(Option.STATS);
  }

  public boolean haltOnRace() {
    return parsed.isOn(Option.HALT_ON_RACE);
  }

  public Path classDump() {
    return parsed.path(Option.CLASSDUMPDIR);
  }

  public boolean verbose() {
    return parsed.isOn(Option.VERBOSE);
  }

  public Path launch() {
    return parsed.path(Option.LAUNCH);
  }

  public Path deep() {
    return parsed.path(Option.DEEP);
  }

  public boolean repetition() {
    return parsed.isOn(Option.REPETITION);
  }

  public String repeat() {
    return parsed.text(Option.REPEAT);
  }

  public int exitCode() {
    return parsed.count(Option.EXIT_CODE);
  }
}
