package dev.redflag.benchmarks.drive;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A detector to measure, with the agent options that it is to have: {@code
 * fasttrack/prune=off/ranges=off} is FastTrack with two switches set.
 *
 * @param name the detector's name
 * @param switches agent options, each {@code key=value}
 */
public record DetectorSpec(String name, List<String> switches) {
  /** The detectors that exist. */
  public static final List<String> NAMES =
      List.of(
          ("fasttrack racetrack racetrack:lockset racetrack:threadset multirace djit basicvc eraser"
                  + " goldilocks empty datacollider racechaser litehb litehb:tracking fullhb"
                  + " fullhb:tracking caper")
              .split(" "));

  /** Detectors of one pair of accesses a run. */
  private static final Set<String> OF_PAIRS =
      Set.of("racechaser", "litehb", "litehb:tracking", "fullhb", "fullhb:tracking");

  /** Comparison detectors, which are measured on the quick inputs only. */
  private static final Set<String> SLOW =
      Set.of("multirace", "djit", "basicvc", "eraser", "goldilocks");

  /**
   * Reads a specification.
   *
   * @throws UsageException for a detector that does not exist or a malformed switch
   */
  public static DetectorSpec parse(String text) throws UsageException {
    String[] parts = text.split("/", -1);
    if (!NAMES.contains(parts[0]) && !parts[0].startsWith("multirace:")) {
      throw new UsageException(
          "no detector is called '" + parts[0] + "'; there are " + String.join(", ", NAMES));
    }
    List<String> switches = new ArrayList<>();
    for (int i = 1; i < parts.length; i++) {
      switches.add(checkSwitch(parts[i]));
    }
    return new DetectorSpec(parts[0], List.copyOf(switches));
  }

  /** Returns an agent option as it is, or throws if it has not the form {@code key=value}. */
  static String checkSwitch(String text) throws UsageException {
    if (!text.matches("[A-Za-z][\\w.-]*=[^,]+")) {
      throw new UsageException("'" + text + "' is not a switch; write it as key=value");
    }
    return text;
  }

  /** What tables call it: the specification itself. */
  public String label() {
    return switches.isEmpty() ? name : name + "/" + String.join("/", switches);
  }

  /** Whether the detector is too slow for the full inputs. */
  public boolean isSlow() {
    return SLOW.contains(name) || name.startsWith("multirace:");
  }

  /** Whether it is given a pair of accesses. */
  public boolean isOfPairs() {
    return OF_PAIRS.contains(name);
  }

  /** Returns this detector with a pair of accesses, as the agent's option takes it. */
  DetectorSpec of(String pair) {
    return with("pair=" + pair);
  }

  /** Returns this detector with further agent options. */
  public DetectorSpec with(String... more) {
    return new DetectorSpec(name, Stream.concat(switches.stream(), Stream.of(more)).toList());
  }

  /** The JVM flag that attaches the agent with this detector. */
  String agentFlag(Path agent, Path findings, List<String> commonSwitches) {
    return agentFlag(agent, commonSwitches) + ",json=" + findings;
  }

  /** Returns the JVM flag that attaches the agent with this detector, and writes no findings. */
  public String agentFlag(Path agent, List<String> commonSwitches) {
    return "-javaagent:" + agent + "=" + agentOptions(commonSwitches);
  }

  /** The agent's options that select the detector and set its switches. */
  String agentOptions(List<String> commonSwitches) {
    Stream<String> options = Stream.concat(commonSwitches.stream(), switches.stream());
    return "detector=" + name + String.join("", options.map(option -> "," + option).toList());
  }
}
