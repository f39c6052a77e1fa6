package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.Crew;
import dev.redflag.benchmarks.Group;
import dev.redflag.benchmarks.Kernel;
import dev.redflag.benchmarks.Kernels;
import dev.redflag.benchmarks.Size;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The options of one run of the driver; the names and meanings are in {@link #HELP}.
 *
 * @param agent the agent's jar, or null to measure plain runs only
 * @param warmUpMs how long a measured JVM warms up, in milliseconds
 * @param warmUpRealMs the same for the real programs
 * @param measureMs how long it measures, in milliseconds
 * @param settleMs how long a window's program runs before it, in milliseconds
 * @param rounds how many windows a setting has
 * @param proved how often each race is tried to be proved; 0 where programs are measured
 * @param drawn how many pairs of each program are drawn by chance; 0 where they are not
 * @param from of what they are drawn: {@link DrawnPairs#CODE}, {@link DrawnPairs#ALIAS}, or a
 *     folder with a file of pairs for each program
 * @param seed the number from which the chance is made
 * @param json where to write the results, or null
 * @param svg where to write the chart, or null
 * @param markdown where to write the table for documents, or null
 * @param kernels names of the programs to run, in the order of tables
 */
public record BenchOptions(
    Size size,
    List<DetectorSpec> detectors,
    List<String> switches,
    Path agent,
    Path jdk,
    List<String> jvmArgs,
    int threads,
    int forks,
    int timeoutSeconds,
    int warmUpMs,
    int warmUpRealMs,
    int measureMs,
    int settleMs,
    int rounds,
    int proved,
    int drawn,
    String from,
    long seed,
    Path json,
    Path svg,
    Path markdown,
    List<String> kernels) {

  /** What {@code ./bench --help} prints. */
  public static final String HELP =
      """
      usage: ./bench [OPTIONS] [NAME...]
      Measures benchmark programs plain and under each detector, in turn, in forked JVMs.
      NAME is a program or a group; all programs where none is given, with --quick those of
      grande and classic.

        --quick            small inputs, one fork, short runs: a minute or two
        --detectors A,B    detectors to measure (default fasttrack); A/key=value sets a switch of A;
                           'none' measures plain runs only; detectors of one pair are given
                           in turn the pairs that fasttrack and eraser report of the program
        --switches K=V,K=V agent options for every detector
        --threads N        threads of each program, 1 to 64 (default: the processors, 2 to 8)
        --forks N          JVMs for each program and detector (default 3; 1 with --quick)
        --warm-up MS       how long each JVM warms up (default 3000; 500 with --quick)
        --warm-up-real MS  the same for libraries and servers, which need longer (default: as above)
        --measure MS       how long it then measures (default 3000; 300 with --quick)
        --timeout SECONDS  the most that one JVM may take (default 600; 60 with --quick)
        --jdk HOME         the JDK to measure with (default: the one that runs the driver)
        --jvm-args "..."   further flags of the measured JVMs (default -Xms32m)
        --agent JAR        the agent (default redflag-agent/target/redflag.jar)
        --json FILE        writes the results as JSON
        --svg FILE         writes a bar chart of the slowdowns
        --markdown FILE    writes them as a table with a column for each detector
        --paper NAME       runs instead the main experiment of a paper, and prints the paper's
                           figures too: fasttrack, racetrack, multirace, datacollider or caper;
                           with --quick only a check of about a minute
        --proved N         counts instead in how many of N runs racechaser and litehb prove each race
                           that fasttrack reports
        --whole            times whole processes instead, from start to exit, on as many rounds as
                           take --measure ms without the agent (default: real and suites, 3 forks)
        --suites           times instead the test JVMs of public projects: plain, with JaCoCo, and with
                           a cold and a warm class cache; NAME is collections, text, jexl,
                           config-server, app-start or failsafe; fails if a test changes its outcome
        --columns A,B      with --suites, only some of jacoco, cold, warm, only-project and twins
        --compare          times whole processes under each detector instead, relative to the first;
                           the JVMs take turns, so that changes in the machine's speed cancel out
        --steady           with --compare, compares the CPU time per round after a warm-up of 20 s
        --against JAR      with --compare or --suites, adds another build of the agent, with the first detector;
                           with --scan, the redflag-cli.jar of another build
        --recall           counts instead how many racy variables of five whole precise runs five
                           runs in fast mode find, and five other precise runs
        --prediction [N...] times instead 'redflag replay --predict --deadlocks' in a 4 GB heap, on
                           traces of N million events (default: 10 and 100)
        --explore          measures instead the schedules per second of 'redflag explore'
        --scan             measures instead 'redflag scan' on 5,000 and 50,000 classes, and SpotBugs
        --features [NAME...] times instead each feature through the command, the agent, Maven and
                           Gradle, on a small input and one ten times as large. A name selects a
                           feature, an interface, or the size 'small'.
        --growth           compares instead time and memory at one and at ten times the size
                           of a program; fails above 15 times
        --pauses           measures instead how long races hold their threads, and the delays of
                           a thread that wakes every millisecond
        --hooks            measures the single hooks with JMH instead, and that none allocates
        --counts           prints instead the warnings, vector clocks and O(n) operations of the
                           detectors that the FastTrack paper compares
        --profile          shows where the time goes under each detector, from sampled
                           stacks (by default 5 s of warm-up and 5 s of samples)
        --budget           measures instead what a production detector (default datacollider) costs a
                           saturated server, beside a JVM without it, in --rounds windows of
                           --measure ms (default: two minutes); '--detectors none' is the control
        --sampling         '--paper datacollider' on the full inputs, with the default choice of sites
        --windows          measures instead what racechaser (or datacollider) costs in windows of
                           one JVM, to which the agent is attached and detached in turn
        --settle MS        how long a program runs after each attaching and detaching, before its
                           window of --measure ms (default 1000)
        --rounds N         windows of each setting in a JVM (default 6; 3 with --quick)
        --drawn N          gives racechaser in each window one of N random pairs of the program,
                           instead of those that eraser reports
        --from code        draws from all pairs that 'redflag pairs' finds in the program's code (default);
               alias       from pairs that accessed one location without a common lock;
               DIR         from the pairs in DIR/NAME.pairs, as 'redflag pairs' writes them
        --seed N           draws the same pairs again (default 1)
        --list             lists the programs
      Exit status: 0; 1 if a program failed or a hook allocates; 64 for a usage error; 69 if the
      agent is missing or did not attach.
      """;

  /**
   * Reads the command line.
   *
   * @param root the project's directory, for the agent's default place
   * @throws UsageException for wrong use, and where the agent or the JDK is missing
   */
  public static BenchOptions parse(String[] args, Path root) throws UsageException {
    return parse("", List.of(args), root);
  }

  /**
   * Reads the command line of a mode with its own defaults.
   *
   * @param defaults options and programs, separated by spaces, that the command line can replace
   */
  public static BenchOptions parse(String defaults, List<String> args, Path root)
      throws UsageException {
    Words words = new Words();
    List<String> usual = words.read(defaults.isEmpty() ? List.of() : List.of(defaults.split(" ")));
    List<String> named = words.read(args);
    List<String> names = named.isEmpty() ? usual : named;
    boolean quick = words.has("--quick");
    if (!words.has("--drawn") && (words.has("--from") || words.has("--seed"))) {
      throw new UsageException("--from and --seed are of pairs that are drawn: give --drawn N too");
    }
    List<String> switches = new ArrayList<>();
    for (String list : words.all("--switches")) {
      for (String text : list.split(",")) {
        switches.add(DetectorSpec.checkSwitch(text));
      }
    }
    List<DetectorSpec> specs = parseDetectors(words.text("--detectors", "fasttrack"));
    Path jdk = words.path("--jdk", Path.of(System.getProperty("java.home")));
    if (!Files.isExecutable(jdk.resolve("bin/java"))) {
      throw new UsageException("there is no JDK at " + jdk);
    }
    Path agent = words.path("--agent", root.resolve("redflag-agent/target/redflag.jar"));
    boolean plain = agent.toString().equals("none") || specs.isEmpty();
    int processors = Math.max(2, Math.min(8, Runtime.getRuntime().availableProcessors()));
    int warmUp = words.number("--warm-up", 600_000, quick ? 500 : 3_000);
    BenchOptions options =
        new BenchOptions(
            quick ? Size.QUICK : Size.FULL,
            plain ? List.of() : specs,
            List.copyOf(switches),
            plain ? null : agent,
            jdk,
            List.of(words.text("--jvm-args", "-Xms32m").trim().split("\\s+")),
            words.number("--threads", Crew.MAX_THREADS, processors),
            words.number("--forks", 100, quick ? 1 : 3),
            words.number("--timeout", 86_400, quick ? 60 : 600),
            warmUp,
            words.number("--warm-up-real", 600_000, warmUp),
            words.number("--measure", 600_000, quick ? 300 : 3_000),
            words.number("--settle", 600_000, 1_000),
            words.number("--rounds", 1_000, quick ? 3 : 6),
            words.number("--proved", 100, 0),
            words.number("--drawn", 1_000, 0),
            words.text("--from", DrawnPairs.CODE),
            words.number("--seed", 999_999_999, 1),
            words.path("--json", null),
            words.path("--svg", null),
            words.path("--markdown", null),
            chooseKernels(names.isEmpty() && quick ? List.of("grande", "classic") : names));
    if (!plain && !Files.isRegularFile(agent)) {
      throw new UsageException(
          UsageException.UNAVAILABLE,
          "there is no agent at " + agent + "; build it, or measure plain runs with --agent none");
    }
    return options;
  }

  /** Returns these options, or throws if there is no detector or one that needs a pair. */
  public BenchOptions requireWholePrograms(String mode) throws UsageException {
    if (detectors.isEmpty() || detectors.stream().anyMatch(DetectorSpec::isOfPairs)) {
      throw new UsageException(mode + " needs the agent, and detectors of whole programs");
    }
    return this;
  }

  /** Returns the command of a measured JVM, which has the driver's class path. */
  List<String> command(List<String> flags, Class<?> main, Object... arguments) {
    List<String> command = new ArrayList<>(List.of(java()));
    command.addAll(jvmArgs);
    command.addAll(flags);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    List.of(arguments).forEach(argument -> command.add(argument.toString()));
    return command;
  }

  /** Returns the executable of the measured JVMs. */
  public String java() {
    return jdk.resolve("bin/java").toString();
  }

  private static List<DetectorSpec> parseDetectors(String text) throws UsageException {
    if (text.equals("none")) {
      return List.of();
    }
    Set<DetectorSpec> specs = new LinkedHashSet<>();
    for (String part : text.split(",")) {
      specs.add(DetectorSpec.parse(part));
    }
    return List.copyOf(specs);
  }

  /** Whether a program is a library or a server. */
  static boolean isReal(String kernel) {
    return Kernels.of(Group.REAL).stream().anyMatch(k -> k.name().equals(kernel));
  }

  /** How long the JVM of a program warms up, in milliseconds. */
  public int warmUpMs(String kernel) {
    return isReal(kernel) ? warmUpRealMs : warmUpMs;
  }

  /** Returns the named programs and groups, or all programs if there is no name. */
  private static List<String> chooseKernels(List<String> names) throws UsageException {
    Set<String> unknown = new LinkedHashSet<>(names);
    List<String> chosen = new ArrayList<>();
    for (Group group : Group.values()) {
      unknown.remove(group.label());
      for (Kernel kernel : Kernels.of(group)) {
        unknown.remove(kernel.name());
        if (names.isEmpty() || names.contains(group.label()) || names.contains(kernel.name())) {
          chosen.add(kernel.name());
        }
      }
    }
    if (!unknown.isEmpty()) {
      String name = unknown.iterator().next();
      throw new UsageException(
          "no benchmark or group is called '" + name + "'; see ./bench --list");
    }
    return List.copyOf(chosen);
  }

  /** The options of a command line; a value may follow its option or an equals sign. */
  private static final class Words {
    private static final String WITH_VALUE =
        "--(detectors|switches|threads|forks|warm-up|warm-up-real|measure|settle|rounds|timeout"
            + "|jdk|jvm-args|agent|proved|drawn|from|seed|json|markdown|svg)";

    private final Map<String, List<String>> values = new HashMap<>();

    /** Adds the options of a command line, and returns its other words. */
    List<String> read(List<String> args) throws UsageException {
      List<String> names = new ArrayList<>();
      for (Iterator<String> rest = args.iterator(); rest.hasNext(); ) {
        String word = rest.next();
        String[] parts = word.split("=", 2);
        if (!word.startsWith("-")) {
          names.add(word);
        } else if (word.equals("--quick")) {
          all(word).add("");
        } else if (parts[0].equals("--quick")) {
          throw new UsageException("the option '--quick' takes no value");
        } else if (!parts[0].matches(WITH_VALUE)) {
          throw new UsageException("there is no option '" + parts[0] + "'; see ./bench --help");
        } else {
          String value = parts.length > 1 ? parts[1] : rest.hasNext() ? rest.next() : "";
          if (value.isEmpty()) {
            throw new UsageException("the option '" + parts[0] + "' needs a value");
          }
          all(parts[0]).add(value);
        }
      }
      return names;
    }

    List<String> all(String option) {
      return values.computeIfAbsent(option, key -> new ArrayList<>());
    }

    boolean has(String option) {
      return !all(option).isEmpty();
    }

    String text(String option, String otherwise) {
      return has(option) ? all(option).get(all(option).size() - 1) : otherwise;
    }

    Path path(String option, Path otherwise) {
      return has(option) ? Path.of(text(option, "")) : otherwise;
    }

    int number(String option, int most, int otherwise) throws UsageException {
      String text = text(option, Integer.toString(otherwise));
      if (has(option) && !(text.matches("0*[1-9]\\d{0,8}") && Integer.parseInt(text) <= most)) {
        throw new UsageException(
            "the option '%s' needs a number from 1 to %d, not '%s'".formatted(option, most, text));
      }
      return Integer.parseInt(text);
    }
  }
}
