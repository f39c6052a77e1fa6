package dev.redflag.agent.options;

import java.util.Locale;

/**
 * The option table: agent argument, {@code redflag run}, {@code --help} and {@code docs/options.md}
 * are all made from it.
 */
public enum Option {
  DETECTOR("detector", Type.NAME, Place.BOTH, "fasttrack", "The race detection algorithm."),
  MODE(
      "mode",
      Type.NAME,
      Place.BOTH,
      "precise",
      "The mode precise keeps checking all code. The mode fast checks hot code only from time to time; it costs less and can miss races."),
  RETIRE_AFTER(
      "retire-after",
      Type.NUMBER,
      Place.BOTH,
      "1000",
      "In fast mode: how many executions of a site are checked per thread before the site retires."),
  PREDICT(
      "predict",
      Type.FLAG,
      Place.BOTH,
      "off",
      "Also report the races that another schedule of this run would show."),
  DEADLOCKS(
      "deadlocks",
      Type.FLAG,
      Place.BOTH,
      "off",
      "Also report lock-order inversions, and deadlocks when they happen."),
  ATOMICITY(
      "atomicity",
      Type.FLAG,
      Place.BOTH,
      "off",
      "Also report check-then-act on thread-safe containers and atomic variables."),
  NOT_REPEATED(
      "not-repeated",
      Type.PATTERNS,
      Place.BOTH,
      "none",
      "Run these tests only once, in every mode: a class or Class#method, with or without the package, with * and ?."),
  ALLOWED_HOSTS(
      "allowed-hosts",
      Type.PATTERNS,
      Place.BOTH,
      "only loopback",
      "More hosts that the tests which deep repeats may write to, and whose databases a rehearsal may use, with * and ?."),
  TWINS(
      "twins",
      Type.FLAG,
      Place.BOTH,
      "off",
      "Run each test in two threads at once, and report the races on what main code shares. Side effects happen twice, and a test that fails without a finding is skipped."),
  THREAD_SAFE(
      "thread-safe",
      Type.PATTERNS,
      Place.BOTH,
      "singleton beans, servlets and annotated classes",
      "More classes that are meant to be shared, so that twins use one instance: packages, or class names with * and ?."),
  NOT_TWINNED(
      "not-twinned",
      Type.PATTERNS,
      Place.BOTH,
      "none",
      "Neither twin nor rehearse these tests: a class or Class#method, with or without the package, with * and ?."),
  ROWS(
      "rows",
      Type.FLAG,
      Place.BOTH,
      "off",
      "Rehearse the tests' calls into services, and report the races on database rows. Rehearsed rows are rolled back, but other side effects repeat."),
  ROW_HOSTS(
      "row-hosts",
      Type.PATTERNS,
      Place.BOTH,
      "embedded and loopback databases",
      "More hosts whose databases a rehearsal may use, with * and ?."),
  EXPLORE(
      "explore",
      Type.FLAG,
      Place.BOTH,
      "off",
      "Run each test that uses a second thread under many schedules."),
  SCHEDULES(
      "schedules",
      Type.NUMBER,
      Place.BOTH,
      "1000; 100 for each test of a suite",
      "For exploration: the number of schedules. By default, a search stops earlier if it finds no new ones."),
  IN_PLACE(
      "in-place",
      Type.FLAG,
      Place.BOTH,
      "off",
      "For exploration: run the schedules of tests in the test JVM itself, if a second JVM cannot set them up."),
  WEAK_MEMORY(
      "weak-memory",
      Type.FLAG,
      Place.BOTH,
      "off",
      "For exploration: let reads return the older values that the Java memory model allows."),
  EARLY_TIMEOUTS(
      "early-timeouts",
      Type.FLAG,
      Place.BOTH,
      "off",
      "For exploration: let sleeps and timeouts end although other threads could still run."),
  MAX_STALL(
      "max-stall",
      Type.DURATION,
      Place.BOTH,
      "none",
      "For exploration: fail the run if a test fails when one thread is at most this late, such as 100ms. It also bounds early-timeouts."),
  TOTAL(
      "total",
      Type.DURATION,
      Place.BOTH,
      "20m for deep, otherwise no limit",
      "The time for everything that deep does after the ordinary run, or for all exploration of a run or build, over all its JVMs and modules."),
  NOT_EXPLORED(
      "not-explored",
      Type.PATTERNS,
      Place.BOTH,
      "none",
      "Run these tests, but do not explore them: a class or Class#method, with or without the package, with * and ?."),
  REPLAY(
      "replay",
      Type.FILE,
      Place.BOTH,
      "none",
      "Run only the schedule in this file, which exploration has written."),
  SCHEDULE_DIR(
      "schedule-dir",
      Type.FOLDER,
      Place.BOTH,
      "redflag-schedules",
      "For exploration: the directory to which schedule files are written."),
  INCLUDES(
      "includes",
      Type.PATTERNS,
      Place.BOTH,
      "all outside the JDK",
      "Check only these classes: packages, or class names with * and ?. A pattern can name JDK classes."),
  EXCLUDES(
      "excludes",
      Type.PATTERNS,
      Place.BOTH,
      "test frameworks, other agents, generated proxies, password hashes",
      "Do not check these classes. Their synchronization is still tracked."),
  ONLY_PROJECT(
      "only-project",
      Type.FLAG,
      Place.BOTH,
      "off",
      "Check only the project's own main and test code. This is faster, but misses a library's object that the project shares by mistake."),
  JSON(
      "json",
      Type.FILE,
      Place.BOTH,
      "none",
      "Write the findings to this file as JSON; %p stands for the process id."),
  REPORT(
      "report",
      Type.FOLDER,
      Place.COMMAND,
      "redflag-report for deep, otherwise none",
      "Write an HTML report (index.html), SARIF, JSON and JUnit XML to this directory."),
  SOURCE_ROOT(
      "source-root",
      Type.FOLDERS,
      Place.COMMAND,
      "none",
      "Directory with the program's sources, or its repository, for source lines and paths in the report."),
  RECORD(
      "record",
      Type.FILE,
      Place.BOTH,
      "none",
      "Record the run as a trace in this file, for redflag replay; %p stands for the process id."),
  SESSION(
      "session",
      Type.FILE,
      Place.BOTH,
      "none",
      "Append each finding to this file when it occurs, for redflag report and redflag merge; %p stands for the process id."),
  SUPPRESSIONS(
      "suppressions",
      Type.FILES,
      Place.BOTH,
      "none",
      "Suppression file. Its races are counted, but are not printed and do not fail the run."),
  RULES(
      "rules",
      Type.FILES,
      Place.BOTH,
      "none",
      "File of custom rules for synchronization that Redflag cannot see."),
  BASELINE(
      "baseline",
      Type.FILE,
      Place.BOTH,
      "none",
      "Baseline file. Only races that are not in it fail the run."),
  NO_SHIPPED_SUPPRESSIONS(
      "no-shipped-suppressions",
      Type.FLAG,
      Place.BOTH,
      "off",
      "Also report the intended races of widely used libraries."),
  FAIL_ON(
      "fail-on",
      Type.NAME,
      Place.BOTH,
      "all; project in deep and the build plugins",
      "Which findings fail the run: all, project to leave out races inside dependencies, or main to also leave out races that lie wholly in test code."),
  FAIL_ON_SUSPECTED(
      "fail-on-suspected",
      Type.FLAG,
      Place.BOTH,
      "off",
      "Also fail on findings that are only suspected."),
  FAIL_TESTS(
      "fail-tests",
      Type.FLAG,
      Place.BOTH,
      "off; on in the build plugins",
      "Fail the JUnit or TestNG test that causes a race, with the finding as its message."),
  DISABLED_TESTS(
      "disabled-tests",
      Type.PATTERNS,
      Place.BOTH,
      "none",
      "Skip these JUnit and TestNG tests: a class or Class#method, with or without the package, with * and ?."),
  PROJECT_CODE(
      "project-code",
      Type.FILES,
      Place.BOTH,
      "the build's modules, class directories, the main jar, and jars in target or build/libs",
      "Another jar, or directory of jars, that belongs to the project and is not a dependency."),
  TEST_CODE(
      "test-code",
      Type.FILES,
      Place.BOTH,
      "the test classes of Maven and Gradle",
      "Another jar or directory that holds the project's test code."),
  CHECK_BUILD_TOOL(
      "check-build-tool",
      Type.FLAG,
      Place.BOTH,
      "off",
      "Also check the JVM of Maven or Gradle itself, for a program that runs inside it."),
  QUIET("quiet", Type.FLAG, Place.BOTH, "off", "Do not print findings while the program runs."),
  EXIT_CODE(
      "exit-code",
      Type.NUMBER,
      Place.COMMAND,
      "66",
      "Exit status if a race was found and the program itself ended with 0."),
  PRUNE(
      "prune",
      Type.NAME,
      Place.BOTH,
      "on",
      "Skip redundant checks and give directives to the JIT compiler: on, off, or single optimizations to turn off, as in no-counted-loops:no-single-thread."),
  PAIR(
      "pair",
      Type.PAIR,
      Place.BOTH,
      "none",
      "For racechaser, litehb and fullhb: the two accesses to test, from the Pair: line of a finding. racechaser takes several, separated by ;."),
  PAIRS(
      "pairs",
      Type.FILE,
      Place.BOTH,
      "none",
      "The file that redflag pairs wrote. Only its lines are checked, and caper adds what it observes to FILE.seen."),
  ESCAPE(
      "escape",
      Type.NAME,
      Place.BOTH,
      "on",
      "For caper: on runs the escape analysis. With off, a site counts once it has run, which costs less and keeps a few more pairs."),
  BUDGET(
      "budget",
      Type.SHARE,
      Place.BOTH,
      "5%",
      "For racechaser and datacollider: the share of the run time that detection may use. In fast mode: the share that rechecking may use."),
  DELAY(
      "delay",
      Type.NUMBER,
      Place.BOTH,
      "10, or 15 for datacollider",
      "For racechaser and datacollider: the longest time that a thread is delayed, in milliseconds."),
  SEED(
      "seed",
      Type.NUMBER,
      Place.BOTH,
      "random",
      "For exploration, racechaser and datacollider: the random seed."),
  RATE(
      "rate",
      Type.NUMBER,
      Place.BOTH,
      "10",
      "For datacollider: the most pauses per second, or 0 for no sampling."),
  CHOICE(
      "choice",
      Type.NAME,
      Place.BOTH,
      "suspects",
      "For datacollider: suspects pauses only after a near miss. With uniform, all accesses are equally likely, as in the paper."),
  SITES(
      "sites",
      Type.SITES,
      Place.BOTH,
      "random",
      "For datacollider: sample only these accesses, written as in the Pair: line of a finding."),
  FOR(
      "for",
      Type.DURATION,
      Place.BOTH,
      "until the end",
      "For racechaser and datacollider: how long detection runs. Afterwards the hooks are removed or turned off. For exploration: the time for a program or for each test; 10s in a suite."),
  HISTORY(
      "history",
      Type.NUMBER,
      Place.BOTH,
      "128",
      "Stack traces kept per thread, from 1 to 4096. More of them find more earlier stack traces and cost more time."),
  AIM(
      "aim",
      Type.FILES,
      Place.BOTH,
      "none",
      "Session, JSON or pairs file of an earlier run. Its racing accesses always record their stack traces, and datacollider samples them first."),
  NO_VALUES(
      "no-values",
      Type.FLAG,
      Place.BOTH,
      "off",
      "Leave the values that were read and written out of the findings."),
  MBEAN(
      "mbean",
      Type.FLAG,
      Place.BOTH,
      "off",
      "Publish the findings over JMX, as dev.redflag:type=Redflag."),
  STORE(
      "store",
      Type.FILE,
      Place.COMMAND,
      "none",
      "Let a fleet store choose what this run checks, and save the result there: a file, or jdbc:postgresql://HOST/DATABASE."),
  PROGRAM(
      "program",
      Type.NAME,
      Place.COMMAND,
      "the main class or jar",
      "With --store: the program's name in the store."),
  STATS("stats", Type.FLAG, Place.BOTH, "off", "Print the detector's counters at the end."),
  HALT_ON_RACE(
      "halt-on-race", Type.FLAG, Place.BOTH, "off", "End the program at the first finding."),
  BACKGROUND_REPORTS(
      "background-reports",
      Type.FLAG,
      Place.BOTH,
      "on with redflag run and the build plugins",
      "Report races in an agent thread, so that the racing thread only captures them."),
  CONFIG(
      "config",
      Type.FILE,
      Place.BOTH,
      "none",
      "Properties file with more options. Every other way of setting an option overrides it."),
  CACHE(
      "cache",
      Type.NAME,
      Place.BOTH,
      "on; off for a plain -javaagent",
      "Keep instrumented classes on disk: on or off. This mainly shortens the start under datacollider."),
  CACHE_DIR(
      "cache-dir",
      Type.FOLDER,
      Place.BOTH,
      "redflag in the user's cache directory",
      "Directory of the class cache. Giving it turns the cache on."),
  CLASSDUMPDIR(
      "classdumpdir",
      Type.FOLDER,
      Place.BOTH,
      "none",
      "Write every instrumented class file to this directory."),
  VERBOSE(
      "verbose",
      Type.FLAG,
      Place.BOTH,
      "off",
      "Print the effective options, every finding with its full stack traces, and each class that could not be instrumented."),
  EXPLORE_MAIN(
      "explore-main", Type.FLAG, Place.INTERNAL, "off", "Explore the main class, and not tests."),
  WORKER("worker", Type.FLAG, Place.INTERNAL, "off", "This JVM runs schedules for another one."),
  PROGRESS(
      "progress",
      Type.FLAG,
      Place.INTERNAL,
      "off",
      "Print the progress of exploration, although the JVM is quiet."),
  DEEP(
      "deep",
      Type.FOLDER,
      Place.INTERNAL,
      "none",
      "Directory in which the JVMs log their tests for deep."),
  REPEAT(
      "repeat",
      Type.PATTERNS,
      Place.INTERNAL,
      "none",
      "The tests of a command that deep has printed. They run under its guard."),
  JOBS("jobs", Type.NUMBER, Place.INTERNAL, "1", "The number of JVMs that explore a program."),
  LAUNCH(
      "launch",
      Type.FOLDER,
      Place.INTERNAL,
      "none",
      "Folder that redflag run shares with the JVMs that it started.");

  /** What a value may be. */
  public enum Type {
    FLAG(""),
    NAME("NAME"),
    NUMBER("N"),
    PAIR("S1,S2"),
    SITES("S,S"),
    SHARE("N%"),
    DURATION("60s"),
    PATTERNS("P:P"),
    FILE("FILE"),
    FILES("FILE"),
    FOLDER("DIR"),
    FOLDERS("DIR");

    private final String placeholder;

    Type(String placeholder) {
      this.placeholder = placeholder;
    }

    /** The word that stands for the value in help texts; empty for a flag. */
    public String placeholder() {
      return placeholder;
    }
  }

  /** Who takes the option. */
  public enum Place {
    /** The agent and {@code redflag run}. */
    BOTH,
    /** {@code redflag run} alone. */
    COMMAND,
    /** The agent alone, from {@code redflag run}. */
    INTERNAL
  }

  private final String key;
  private final Type type;
  private final Place place;
  private final String byDefault;
  private final String sentence;

  Option(String key, Type type, Place place, String byDefault, String sentence) {
    this.key = key;
    this.type = type;
    this.place = place;
    this.byDefault = byDefault;
    this.sentence = sentence;
  }

  /** The name on the command line, without the dashes in front. */
  public String key() {
    return key;
  }

  /** The name in an agent argument or a properties file: words joined, the later ones capital. */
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
    return "REDFLAG_" + key.replace('-', '_').toUpperCase(Locale.ROOT);
  }

  /** The name of the system property. */
  public String property() {
    return "redflag." + agentKey();
  }

  public Type type() {
    return type;
  }

  public Place place() {
    return place;
  }

  /** What holds where the option is not given, as a help text says it. */
  public String byDefault() {
    return byDefault;
  }

  /** What the option does, in a sentence. */
  public String sentence() {
    return sentence;
  }
}
