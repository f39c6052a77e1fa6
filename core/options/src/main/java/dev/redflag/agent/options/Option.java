package dev.redflag.agent.options;

import dev.redflag.detectors.DetectorCatalog;
import dev.redflag.detectors.ProductionNames;
import dev.redflag.runtime.config.RuntimeConfig;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The option table. A row states an option's type, its defaults, the front ends that take it, and
 * the modes in which it applies. Parsing, validation, the commands and their help, the build
 * plugins and {@code docs/options.md} all follow from it.
 */
@NullMarked
@SuppressWarnings("ImmutableEnumChecker") // A row does not change once its constant exists.
public enum Option {
  DETECTOR(
      OptionRow.of(Group.CHECKS, ValueType.DETECTOR, "The race detection algorithm.")
          .byDefault(DetectorCatalog.DEFAULT)
          .byDefault(Frontend.ATTACH, ProductionNames.DATA_COLLIDER)
          .alsoIn(Frontend.ATTACH)),
  MODE(
      OptionRow.of(
              Group.CHECKS,
              ValueType.choice("precise", "fast"),
              "The mode precise keeps checking all code. The mode fast checks hot code only from time to time; it costs less and can miss races.")
          .byDefault("precise")
          .notIn(Frontend.DEEP)
          .everydayIn(Frontend.RUN)),
  RETIRE_AFTER(
      OptionRow.of(
              Group.CHECKS,
              ValueType.number("a number", 1, 60_000),
              "In fast mode: how many executions of a site are checked per thread before the site retires.")
          .byDefault("1000")
          .notIn(Frontend.DEEP)
          .requires(Mode.FAST)),
  PREDICT(
      OptionRow.of(
              Group.CHECKS,
              ValueType.FLAG,
              "Also report the races that another schedule of this run would show.")
          .requires(Mode.EXACT)),
  DEADLOCKS(
      OptionRow.of(
              Group.CHECKS,
              ValueType.FLAG,
              "Also report lock-order inversions, and deadlocks when they happen.")
          .requires(Mode.DEFAULT_DETECTOR)),
  ATOMICITY(
      OptionRow.of(
              Group.CHECKS,
              ValueType.FLAG,
              "Also report check-then-act on thread-safe containers and atomic variables.")
          .requires(Mode.DEFAULT_DETECTOR)),
  SINCE(
      OptionRow.of(
              Group.CHECKS,
              ValueType.REVISION,
              "Limit deep and the scan to what has changed since the merge base with this Git revision, including uncommitted and new files.")
          .notIn(Frontend.RUN)
          .everydayIn(Frontend.DEEP)),
  NOT_REPEATED(
      OptionRow.of(
              Group.REPETITION,
              ValueType.TESTS,
              "Run these tests only once, in every mode: a class or Class#method, with or without the package, with * and ?.")
          .alsoIn(Frontend.EXPLORE)
          .everydayIn(Frontend.DEEP)),
  ALLOWED_HOSTS(
      OptionRow.of(
              Group.REPETITION,
              ValueType.CLASSES,
              "More hosts whose contents a repeated test may change, each as HOST or HOST:PORT, with * and ? in the host.")
          .defaultText("the servers and containers that the test JVM starts")
          .alsoIn(Frontend.EXPLORE)
          .everydayIn(Frontend.DEEP)),
  ALLOWED_PATHS(
      OptionRow.of(
              Group.REPETITION,
              ValueType.ANY_PATHS,
              "More files and directories that a repeated test may change, such as an embedded database.")
          .defaultText("what the tests create, and the build's directory")
          .alsoIn(Frontend.EXPLORE)
          .everydayIn(Frontend.DEEP)),
  ALLOWED_NATIVE(
      OptionRow.of(
              Group.REPETITION,
              ValueType.CLASSES,
              "More classes or packages whose native code a repeated test may run, with * and ?.")
          .defaultText("the libraries whose effects are known")
          .alsoIn(Frontend.EXPLORE)),
  TWINS(
      OptionRow.of(
              Group.TWINS,
              ValueType.FLAG,
              "After the ordinary run, run each test in two threads at once, and report the races on what main code shares.")
          .requires(Mode.ALL_EVENTS)
          .idleIn(Mode.REPLAY)),
  THREAD_SAFE(
      OptionRow.of(
              Group.TWINS,
              ValueType.CLASSES,
              "More classes that are meant to be shared, so that twins use one instance: packages, or class names with * and ?.")
          .defaultText("singleton beans, servlets and annotated classes")
          .everydayIn(Frontend.DEEP)
          .idleIn(Mode.RACE_CHASER, Mode.DATA_COLLIDER, Mode.CAPER)),
  NOT_TWINNED(
      OptionRow.of(
              Group.TWINS,
              ValueType.TESTS,
              "Neither twin nor rehearse these tests: a class or Class#method, with or without the package, with * and ?.")
          .idleIn(Mode.RACE_CHASER, Mode.DATA_COLLIDER, Mode.CAPER)),
  ROWS(
      OptionRow.of(
              Group.TWINS,
              ValueType.FLAG,
              "After the ordinary run, rehearse the tests' calls into services, and report the races on database rows. Rehearsed rows are rolled back.")
          .requires(Mode.ALL_EVENTS)
          .idleIn(Mode.REPLAY)),
  EXPLORE(
      OptionRow.of(
              Group.EXPLORATION,
              ValueType.FLAG,
              "After the ordinary run, run each test that uses a second thread under many schedules.")
          .requires(Mode.EXACT)),
  SCHEDULES(
      OptionRow.of(
              Group.EXPLORATION,
              ValueType.COUNT,
              "For exploration: the number of schedules. By default, a search stops earlier if it finds no new ones.")
          .defaultText("1000; 100 for each test of a suite")
          .alsoIn(Frontend.EXPLORE)
          .idleIn(Mode.REPLAY, Mode.NOTHING_EXPLORED)),
  IN_PLACE(
      OptionRow.of(
              Group.EXPLORATION,
              ValueType.FLAG,
              "For exploration: run the schedules of tests in the test JVM itself, if a second JVM cannot set them up.")
          .alsoIn(Frontend.EXPLORE)
          .requires(Mode.EXACT)
          .idleIn(Mode.REPLAY, Mode.NOTHING_EXPLORED)),
  WEAK_MEMORY(
      OptionRow.of(
              Group.EXPLORATION,
              ValueType.FLAG,
              "For exploration: let reads return the older values that the Java memory model allows.")
          .alsoIn(Frontend.EXPLORE)
          .requires(Mode.EXACT)
          .idleIn(Mode.NOTHING_EXPLORED)),
  EARLY_TIMEOUTS(
      OptionRow.of(
              Group.EXPLORATION,
              ValueType.FLAG,
              "For exploration: let sleeps and timeouts end although other threads could still run.")
          .alsoIn(Frontend.EXPLORE)
          .idleIn(Mode.NOTHING_EXPLORED)),
  MAX_STALL(
      OptionRow.of(
              Group.EXPLORATION,
              ValueType.duration(0),
              "For exploration: fail the run if a test fails when one thread is at most this late, such as 100ms. It also bounds early-timeouts.")
          .alsoIn(Frontend.EXPLORE)
          .idleIn(Mode.NOTHING_EXPLORED)),
  TOTAL(
      OptionRow.of(
              Group.REPETITION,
              ValueType.duration(1),
              "The time for all repetitions of a run or build. It also limits the exploration of a program, and that of the tests with @Explore in each JVM.")
          .byDefault(Frontend.DEEP, "20m")
          .defaultText(
              "20m for deep, or with since 2m plus the application's starts; otherwise no limit")
          .alsoIn(Frontend.EXPLORE)
          .everydayIn(Frontend.DEEP)
          .idleIn(Mode.REPLAY, Mode.NOTHING_EXPLORED)),
  NOT_EXPLORED(
      OptionRow.of(
              Group.EXPLORATION,
              ValueType.TESTS,
              "Run these tests, but do not explore them: a class or Class#method, with or without the package, with * and ?.")
          .alsoIn(Frontend.EXPLORE)
          .idleIn(Mode.NOTHING_EXPLORED)),
  REPLAY(
      OptionRow.of(
              Group.EXPLORATION,
              ValueType.INPUT_FILE,
              "Run only the schedule in this file, which exploration has written.")
          .alsoIn(Frontend.EXPLORE)
          .notIn(Frontend.DEEP)
          .requires(Mode.EXACT)),
  SCHEDULE_DIR(
      OptionRow.of(
              Group.EXPLORATION,
              ValueType.DIRECTORY,
              "For exploration: the directory to which schedule files are written.")
          .byDefault("redflag-schedules")
          .alsoIn(Frontend.EXPLORE)
          .idleIn(Mode.NOTHING_EXPLORED)),
  INCLUDES(
      OptionRow.of(
              Group.CHECKS,
              ValueType.CLASSES,
              "Check only these classes: packages, or class names with * and ?. A pattern can name JDK classes.")
          .defaultText("all outside the JDK")
          .alsoIn(Frontend.EXPLORE, Frontend.ATTACH)
          .idleIn(Mode.RACE_CHASER, Mode.CAPER, Mode.LITE_HB, Mode.FULL_HB)),
  EXCLUDES(
      OptionRow.of(
              Group.CHECKS,
              ValueType.CLASSES,
              "Do not check these classes. Their synchronization is still tracked.")
          .defaultText("test frameworks, other agents, generated proxies, password hashes")
          .alsoIn(Frontend.EXPLORE, Frontend.ATTACH)
          .everydayIn(Frontend.RUN)
          .idleIn(Mode.RACE_CHASER, Mode.CAPER, Mode.LITE_HB, Mode.FULL_HB)),
  ONLY_PROJECT(
      OptionRow.of(
              Group.CHECKS,
              ValueType.FLAG,
              "Check only the project's own main and test code. This is faster, but misses a library's object that the project shares by mistake.")
          .everydayIn(Frontend.RUN)
          .idleIn(Mode.RACE_CHASER, Mode.DATA_COLLIDER, Mode.CAPER)),
  JSON(
      OptionRow.of(
              Group.REPORTS,
              ValueType.OUTPUT_FILE,
              "Write the findings to this file as JSON; %p stands for the process id.")
          .alsoIn(Frontend.EXPLORE, Frontend.ATTACH)
          .notIn(Frontend.PLUGIN)
          .everydayIn(Frontend.RUN)),
  REPORT(
      OptionRow.of(
              Group.REPORTS,
              ValueType.OUTPUT_DIRECTORY,
              "Write an HTML report (index.html), SARIF, JSON and JUnit XML to this directory.")
          .defaultText("redflag-report for deep, otherwise none")
          .alsoIn(Frontend.EXPLORE)
          .notIn(Frontend.AGENT, Frontend.PLUGIN)
          .everydayIn(Frontend.RUN, Frontend.DEEP)),
  SOURCE_ROOT(
      OptionRow.of(
              Group.REPORTS,
              ValueType.SOURCE_ROOTS,
              "Directory with the program's sources, or its repository, for source lines and paths in the report.")
          .alsoIn(Frontend.EXPLORE)
          .notIn(Frontend.AGENT, Frontend.PLUGIN)),
  RECORD(
      OptionRow.of(
              Group.REPORTS,
              ValueType.OUTPUT_FILE,
              "Record the run as a trace in this file, for redflag replay; %p stands for the process id.")
          .notIn(Frontend.DEEP)
          .requires(Mode.PRECISE)),
  SESSION(
      OptionRow.of(
              Group.REPORTS,
              ValueType.OUTPUT_FILE,
              "Append each finding to this file when it occurs, for redflag report and redflag merge; %p stands for the process id.")
          .alsoIn(Frontend.EXPLORE)
          .notIn(Frontend.DEEP)),
  SUPPRESSIONS(
      OptionRow.of(
              Group.VERDICT,
              ValueType.readableFiles("suppression file"),
              "Suppression file. Its races are counted, but are not printed and do not fail the run.")
          .alsoIn(Frontend.EXPLORE)
          .everydayIn(Frontend.RUN, Frontend.DEEP)
          .idleIn(Mode.CAPER)),
  RULES(
      OptionRow.of(
              Group.CHECKS,
              ValueType.readableFiles("rule file"),
              "File of custom rules for synchronization that Redflag cannot see.")
          .alsoIn(Frontend.EXPLORE)
          .idleIn(Mode.RACE_CHASER, Mode.DATA_COLLIDER, Mode.CAPER)),
  BASELINE(
      OptionRow.of(
              Group.VERDICT,
              ValueType.INPUT_FILE,
              "Baseline file. Only races that are not in it fail the run.")
          .alsoIn(Frontend.EXPLORE)
          .everydayIn(Frontend.RUN, Frontend.DEEP)
          .idleIn(Mode.CAPER)),
  NO_SHIPPED_SUPPRESSIONS(
      OptionRow.of(
              Group.VERDICT,
              ValueType.FLAG,
              "Also report the intended races of widely used libraries.")
          .alsoIn(Frontend.EXPLORE)
          .idleIn(Mode.CAPER)),
  FAIL_ON(
      OptionRow.of(
              Group.VERDICT,
              ValueType.choice("all", "project", "main"),
              "Which findings fail the run: all, project to leave out races inside dependencies, or main to also leave out races that lie wholly in test code.")
          .byDefault("all")
          .byDefault(Frontend.PLUGIN, "project")
          .byDefault(Frontend.DEEP, "project")
          .defaultText("all; project in deep and the build plugins")
          .alsoIn(Frontend.EXPLORE)
          .everydayIn(Frontend.RUN)
          .idleIn(Mode.CAPER)),
  FAIL_ON_SUSPECTED(
      OptionRow.of(Group.VERDICT, ValueType.FLAG, "Also fail on findings that are only suspected.")
          .alsoIn(Frontend.EXPLORE)
          .idleIn(Mode.CAPER)),
  FAIL_TESTS(
      OptionRow.of(
              Group.VERDICT,
              ValueType.FLAG,
              "Fail the JUnit or TestNG test that causes a race, with the finding as its message.")
          .byDefault(Frontend.PLUGIN, "true")
          .defaultText("off; on in the build plugins")
          .notIn(Frontend.DEEP)
          .idleIn(Mode.RACE_CHASER, Mode.DATA_COLLIDER, Mode.CAPER)),
  DISABLED_TESTS(
      OptionRow.of(
              Group.VERDICT,
              ValueType.TESTS,
              "Skip these JUnit and TestNG tests: a class or Class#method, with or without the package, with * and ?.")
          .idleIn(Mode.RACE_CHASER, Mode.DATA_COLLIDER, Mode.CAPER)),
  PROJECT_CODE(
      OptionRow.of(
              Group.VERDICT,
              ValueType.CODE,
              "Another jar, or directory of jars, that belongs to the project and is not a dependency.")
          .defaultText(
              "the build's modules, class directories, the main jar, and jars in target or build/libs")
          .alsoIn(Frontend.EXPLORE)
          .idleIn(Mode.CAPER)),
  TEST_CODE(
      OptionRow.of(
              Group.VERDICT,
              ValueType.CODE,
              "Another jar or directory that holds the project's test code.")
          .defaultText("the test classes of Maven and Gradle")
          .alsoIn(Frontend.EXPLORE)
          .idleIn(Mode.CAPER)),
  CHECK_BUILD_TOOL(
      OptionRow.of(
          Group.CHECKS,
          ValueType.FLAG,
          "Also check the JVM of Maven or Gradle itself, for a program that runs inside it.")),
  QUIET(
      OptionRow.of(Group.REPORTS, ValueType.FLAG, "Do not print findings while the program runs.")
          .alsoIn(Frontend.EXPLORE)
          .notIn(Frontend.DEEP)),
  EXIT_CODE(
      OptionRow.of(
              Group.VERDICT,
              ValueType.number("a number", 0, 255),
              "Exit status if a race was found and the program itself ended with 0.")
          .byDefault(Integer.toString(Options.RACE_FOUND))
          .alsoIn(Frontend.EXPLORE)
          .notIn(Frontend.AGENT, Frontend.PLUGIN)
          .idleIn(Mode.CAPER)),
  PRUNE(
      OptionRow.of(
              Group.SPEED,
              ValueType.PRUNING,
              "Skip redundant checks and give directives to the JIT compiler: on, off, or single optimizations to turn off, as in no-counted-loops:no-single-thread.")
          .byDefault("on")
          .idleIn(Mode.RACE_CHASER)),
  PAIR(
      OptionRow.of(
              Group.PRODUCTION,
              ValueType.PAIRS,
              "For racechaser, litehb and fullhb: the two accesses to test, from the Pair: line of a finding. racechaser takes several, separated by ;.")
          .alsoIn(Frontend.ATTACH)
          .notIn(Frontend.DEEP)
          .requires(Mode.RACE_CHASER, Mode.LITE_HB, Mode.FULL_HB)),
  PAIRS(
      OptionRow.of(
              Group.PRODUCTION,
              ValueType.readableFile("pairs file"),
              "The file that redflag pairs wrote. Only its lines are checked, and caper adds what it observes to FILE.seen. For datacollider, use aim.")
          .notIn(Frontend.DEEP)
          .requires(Mode.CAPER, Mode.PRECISE)),
  ESCAPE(
      OptionRow.of(
              Group.PRODUCTION,
              ValueType.SWITCH,
              "For caper: on runs the escape analysis. With off, a site counts once it has run, which costs less and keeps a few more pairs.")
          .byDefault("on")
          .notIn(Frontend.DEEP)
          .requires(Mode.CAPER)),
  BUDGET(
      OptionRow.of(
              Group.PRODUCTION,
              ValueType.SHARE,
              "For racechaser and datacollider: the share of the run time that detection may use. In fast mode: the share that rechecking may use.")
          .byDefault("5%")
          .alsoIn(Frontend.ATTACH)
          .notIn(Frontend.DEEP)
          .requires(Mode.FAST, Mode.RACE_CHASER, Mode.DATA_COLLIDER)
          .idleIn(Mode.CAPER)),
  DELAY(
      OptionRow.of(
              Group.PRODUCTION,
              ValueType.number("a number of milliseconds", 1, 1_000),
              "For racechaser and datacollider: the longest time that a thread is delayed, in milliseconds.")
          .byDefault("10")
          .byDefault(Mode.DATA_COLLIDER, "15")
          .defaultText("10, or 15 for datacollider")
          .alsoIn(Frontend.ATTACH)
          .notIn(Frontend.DEEP)
          .requires(Mode.RACE_CHASER, Mode.DATA_COLLIDER)
          .idleIn(Mode.CAPER)),
  SEED(
      OptionRow.of(
              Group.LIMITS,
              ValueType.SEED,
              "For exploration, racechaser and datacollider: the random seed.")
          .defaultText("random")
          .alsoIn(Frontend.EXPLORE, Frontend.ATTACH)
          .requires(Mode.RACE_CHASER, Mode.DATA_COLLIDER, Mode.EXACT)
          .idleIn(Mode.NOTHING_SEARCHED, Mode.CAPER)),
  RATE(
      OptionRow.of(
              Group.PRODUCTION,
              ValueType.RATE,
              "For datacollider: the most pauses per second, or 0 for no sampling.")
          .byDefault("10")
          .alsoIn(Frontend.ATTACH)
          .notIn(Frontend.DEEP)
          .requires(Mode.DATA_COLLIDER)),
  CHOICE(
      OptionRow.of(
              Group.PRODUCTION,
              ValueType.choice("suspects", "uniform"),
              "For datacollider: suspects pauses only after a near miss. With uniform, all accesses are equally likely, as in the paper.")
          .byDefault("suspects")
          .alsoIn(Frontend.ATTACH)
          .notIn(Frontend.DEEP)
          .requires(Mode.DATA_COLLIDER)),
  SITES(
      OptionRow.of(
              Group.PRODUCTION,
              ValueType.SITES,
              "For datacollider: sample only these accesses, written as in the Pair: line of a finding.")
          .defaultText("random")
          .alsoIn(Frontend.ATTACH)
          .notIn(Frontend.DEEP)
          .requires(Mode.DATA_COLLIDER)),
  FOR(
      OptionRow.of(
              Group.LIMITS,
              ValueType.duration(1),
              "For racechaser and datacollider: how long detection runs. Afterwards the hooks are removed or turned off. For exploration: the time for a program or for each test; 10s in a suite.")
          .byDefault(Frontend.ATTACH, "60s")
          .defaultText("until the end")
          .alsoIn(Frontend.EXPLORE, Frontend.ATTACH)
          .requires(Mode.RACE_CHASER, Mode.DATA_COLLIDER, Mode.EXACT)
          .idleIn(Mode.NOTHING_SEARCHED)),
  HISTORY(
      OptionRow.of(
              Group.REPORTS,
              ValueType.number("a number of accesses", 1, RuntimeConfig.MAX_HISTORY_SIZE),
              "Stack traces kept per thread, from 1 to 4096. More of them find more earlier stack traces and cost more time.")
          .byDefault(Integer.toString(RuntimeConfig.DEFAULT_HISTORY_SIZE))
          .idleIn(Mode.RACE_CHASER, Mode.DATA_COLLIDER, Mode.CAPER)),
  AIM(
      OptionRow.of(
              Group.REPORTS,
              ValueType.readableFiles("session"),
              "Session, JSON or pairs file of an earlier run. Its racing accesses always record their stack traces, and datacollider samples them first.")
          .alsoIn(Frontend.ATTACH)
          .idleIn(Mode.RACE_CHASER, Mode.CAPER)),
  NO_VALUES(
      OptionRow.of(
              Group.REPORTS,
              ValueType.FLAG,
              "Leave the values that were read and written out of the findings.")
          .alsoIn(Frontend.EXPLORE)
          .idleIn(Mode.CAPER)),
  MBEAN(
      OptionRow.of(
              Group.REPORTS,
              ValueType.FLAG,
              "Publish the findings over JMX, as dev.redflag:type=Redflag.")
          .notIn(Frontend.DEEP)),
  STORE(
      OptionRow.of(
              Group.PRODUCTION,
              ValueType.LOCATION,
              "Let a fleet store choose what this run checks, and save the result there: a file, or jdbc:postgresql://HOST/DATABASE.")
          .notIn(Frontend.AGENT, Frontend.PLUGIN, Frontend.DEEP)),
  PROGRAM(
      OptionRow.of(
              Group.PRODUCTION, ValueType.NAME, "With --store: the program's name in the store.")
          .defaultText("the main class or jar")
          .notIn(Frontend.AGENT, Frontend.PLUGIN, Frontend.DEEP)),
  STATS(
      OptionRow.of(Group.REPORTS, ValueType.FLAG, "Print the detector's counters at the end.")
          .alsoIn(Frontend.ATTACH)),
  HALT_ON_RACE(
      OptionRow.of(Group.VERDICT, ValueType.FLAG, "End the program at the first finding.")
          .notIn(Frontend.DEEP)
          .idleIn(Mode.CAPER)),
  BACKGROUND_REPORTS(
      OptionRow.of(
              Group.SPEED,
              ValueType.FLAG,
              "Report races in an agent thread, so that the racing thread only captures them.")
          .defaultText("on with redflag run and the build plugins")),
  CONFIG(
      OptionRow.of(
              Group.OTHER,
              ValueType.INPUT_FILE,
              "Properties file with more options. Every other way of setting an option overrides it.")
          .alsoIn(Frontend.EXPLORE)),
  CACHE(
      OptionRow.of(
              Group.SPEED,
              ValueType.SWITCH,
              "Keep instrumented classes on disk: on or off. This mainly shortens the start under datacollider.")
          .defaultText("on; off for a plain -javaagent")
          .alsoIn(Frontend.EXPLORE)),
  CACHE_DIR(
      OptionRow.of(
              Group.SPEED,
              ValueType.DIRECTORY,
              "Directory of the class cache. Giving it turns the cache on.")
          .defaultText("redflag in the user's cache directory")
          .alsoIn(Frontend.EXPLORE)),
  CLASSDUMPDIR(
      OptionRow.of(
              Group.OTHER,
              ValueType.DIRECTORY,
              "Write every instrumented class file to this directory.")
          .idleIn(Mode.RACE_CHASER, Mode.DATA_COLLIDER)),
  VERBOSE(
      OptionRow.of(
              Group.REPORTS,
              ValueType.FLAG,
              "Print the effective options, every finding with its full stack traces, and each class that could not be instrumented.")
          .alsoIn(Frontend.EXPLORE)),
  EXPLORE_MAIN(OptionRow.internal(ValueType.FLAG, "Explore the main class, and not tests.")),
  WORKER(OptionRow.internal(ValueType.FLAG, "This JVM runs schedules for another one.")),
  PROGRESS(
      OptionRow.internal(
          ValueType.FLAG, "Print the progress of exploration, although the JVM is quiet.")),
  DEEP(
      OptionRow.internal(
          ValueType.DIRECTORY, "Directory in which the JVMs log their tests for a repetition.")),
  REPETITION(
      OptionRow.internal(ValueType.FLAG, "This JVM repeats tests, and refuses their effects.")),
  REPEAT(
      OptionRow.internal(ValueType.TESTS, "The tests of a command that deep has printed.")
          .alsoIn(Frontend.PLUGIN)),
  RESTORED_PATHS(
      OptionRow.internal(
              ValueType.ANY_PATHS,
              "The files that the tests of such a command have created before. They count as the build's.")
          .alsoIn(Frontend.PLUGIN)),
  JOBS(
      OptionRow.internal(ValueType.COUNT, "The number of JVMs that explore a program.")
          .byDefault("1")
          .alsoIn(Frontend.EXPLORE)),
  LAUNCH(
      OptionRow.internal(
          ValueType.DIRECTORY, "Folder that redflag run shares with the JVMs that it started."));

  /** The sections of the help, in their order. */
  public enum Group {
    CHECKS("What to check"),
    VERDICT("What fails the run"),
    REPORTS("Reports"),
    REPETITION("Repeating tests"),
    TWINS("Twins and database rows"),
    EXPLORATION("Exploration"),
    LIMITS("Exploration and production"),
    PRODUCTION("Production"),
    SPEED("Speed"),
    OTHER("Other options");

    private final String title;

    Group(String title) {
      this.title = title;
    }

    public String title() {
      return title;
    }
  }

  private final OptionRow row;
  private final String key = name().toLowerCase(Locale.ROOT).replace('_', '-');

  Option(OptionRow row) {
    this.row = row;
  }

  /** Adds the defaults that a front end has instead of the general ones. */
  public static void addDefaults(Frontend frontend, Map<Option, String> texts) {
    for (Option option : values()) {
      String value = option.defaultIn(frontend);
      if (value != null) {
        texts.putIfAbsent(option, value);
      }
    }
  }

  /** The name on the command line, without the dashes in front. */
  public String key() {
    return key;
  }

  /** The name in an agent argument or a properties file, in camel case. */
  public String agentKey() {
    StringBuilder joined = new StringBuilder();
    for (int i = 0; i < key.length(); i++) {
      char c = key.charAt(i);
      joined.append(c == '-' ? Character.toUpperCase(key.charAt(++i)) : c);
    }
    return joined.toString();
  }

  /** The name of the environment variable. */
  public String variable() {
    return "REDFLAG_" + name();
  }

  /** The name of the system property. */
  public String property() {
    return "redflag." + agentKey();
  }

  public ValueType type() {
    return row.type;
  }

  public Group group() {
    return row.group;
  }

  /** What the option does. */
  public String sentence() {
    return row.sentence;
  }

  /** The default, as the help describes it. */
  public String byDefault() {
    if (row.defaultText != null) {
      return row.defaultText;
    }
    return row.defaultValue != null ? row.defaultValue : type().isFlag() ? "off" : "none";
  }

  /** Returns the default that a front end has instead of the general one, or null. */
  public @Nullable String defaultIn(Frontend frontend) {
    return row.specialDefaults.get(frontend);
  }

  /** Returns the value of the option in a run that does not set it, or null. */
  @Nullable String defaultIn(Set<Mode> modes) {
    for (Mode mode : modes) {
      if (row.specialDefaults.containsKey(mode)) {
        return row.specialDefaults.get(mode);
      }
    }
    return row.defaultValue;
  }

  public boolean isTakenBy(Frontend frontend) {
    return row.frontends.contains(frontend);
  }

  /** Returns true if the option is not documented, because Redflag passes it to its own JVMs. */
  public boolean isInternal() {
    return !isTakenBy(Frontend.RUN) && !isTakenBy(Frontend.DEEP);
  }

  /** Returns true if the short help of a command shows the option. */
  public boolean isEverydayIn(Frontend frontend) {
    return row.everyday.contains(frontend);
  }

  /** Returns the modes of which the option needs one, or no mode if it is always accepted. */
  public Set<Mode> requiredModes() {
    return Collections.unmodifiableSet(row.required);
  }

  /** Returns true if the option is accepted in this mode, but has no effect. */
  public boolean isIdleIn(Mode mode) {
    return row.idle.contains(mode);
  }

  /** Returns true if the option chooses the detector, or configures only certain detectors. */
  public boolean isAboutDetector() {
    return this == DETECTOR || this == MODE || row.required.stream().anyMatch(Mode::isChosenByName);
  }
}
