package dev.redflag.benchmarks.drive;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Where the time of a program under a detector goes: samples of its threads' stacks, each counted
 * by what its thread did.
 */
final class Profile {
  /** What a thread was sampled in. */
  enum Part {
    /** Code of the program, or of the JDK on its behalf. */
    PROGRAM,
    /** Checks of fields that HotSpot has compiled into the program's code. */
    FIELDS,
    /** Checks of fields for which the program's code called the agent: slow paths. */
    FIELDS_CALLED,
    ELEMENTS,
    ELEMENTS_CALLED,
    /** Hooks of calls on JDK objects that have a state. */
    OBJECTS,
    /** All other hooks: monitors, volatiles, rules of JDK methods. */
    ORDER,
    /** Code that was interpreted, of the program or of a hook. */
    INTERPRETED,
    /** The agent's own work beside hooks: weaving. */
    AGENT
  }

  /** How a frame was run. */
  enum Compiled {
    /** As part of the compiled code of its caller. */
    INLINED,
    ALONE,
    NOT
  }

  /**
   * A frame of a stack.
   *
   * @param type the name of the method's class, with its package
   */
  record Frame(String type, String method, int line, Compiled compiled) {
    boolean isOfRedflag() {
      return type.startsWith("java.redflag.")
          || type.startsWith("dev.redflag.") && !type.startsWith("dev.redflag.benchmarks.");
    }

    boolean isOfJdk() {
      return JDK.matcher(type).lookingAt();
    }

    boolean isHook() {
      return type.equals("java.redflag.Hook");
    }

    /** Whether this is what stands outside of the timed part of a program's runs. */
    boolean isUntimed() {
      return method.equals("setUp") || method.equals("validate");
    }

    /** The class without its package, and the method. */
    String name() {
      return type.substring(type.lastIndexOf('.') + 1) + "." + method;
    }
  }

  private static final Pattern JDK = Pattern.compile("(java|javax|jdk|sun)\\.");

  private static final Pattern OF_FIELDS =
      Pattern.compile("((before|after)?(Read|Write|read|write)(Field|Static)|firstWriter?|made)");

  private static final Pattern OF_ELEMENTS =
      Pattern.compile(
          "((read|write)(Array(Inline|OfLibrary)?|Run|WholeArray)|follow(Reads|Writes)|done|since|elements|shown|lent"
              + "|quiet[A-Z].*"
              + "|compared|searched|chang(ing|ed)|cloned(ByCall)?|locked(Read|Begun|Ended|Shown))");

  private static final Pattern OF_OBJECTS =
      Pattern.compile("(state[A-Z].*|bufferRange|constructed|streamed)");

  private final Map<Part, Integer> parts = new EnumMap<>(Part.class);
  private final Map<String, Integer> lines = new TreeMap<>();
  private final Map<String, Integer> slowPaths = new TreeMap<>();
  private int samples;

  /**
   * Counts one sample; not those of a program that sets up or checks its result.
   *
   * @param stack the innermost frame first
   */
  void add(List<Frame> stack) {
    if (stack.isEmpty() || stack.stream().anyMatch(Frame::isUntimed)) {
      return;
    }
    samples++;
    int first = 0;
    while (first < stack.size() && stack.get(first).isOfJdk() && !stack.get(first).isOfRedflag()) {
      first++; // what a hook, or the program, calls
    }
    int end = first;
    while (end < stack.size() && stack.get(end).isOfRedflag()) {
      end++;
    }
    Part part =
        end == first
            ? isInterpreted(stack.subList(0, 1)) ? Part.INTERPRETED : Part.PROGRAM
            : hookPart(stack.subList(0, end));
    parts.merge(part, 1, Integer::sum);
    if (part != Part.PROGRAM && part != Part.AGENT) {
      countPlaces(stack, end);
    }
  }

  private static Part hookPart(List<Frame> frames) {
    Frame hook = frames.get(frames.size() - 1);
    if (!hook.isHook()) {
      return Part.AGENT;
    }
    if (isInterpreted(frames)) {
      return Part.INTERPRETED;
    }
    boolean isInPlace = frames.stream().allMatch(f -> f.compiled() == Compiled.INLINED);
    if (OF_FIELDS.matcher(hook.method()).matches()) {
      return isInPlace ? Part.FIELDS : Part.FIELDS_CALLED;
    }
    if (OF_ELEMENTS.matcher(hook.method()).matches()) {
      return isInPlace ? Part.ELEMENTS : Part.ELEMENTS_CALLED;
    }
    return OF_OBJECTS.matcher(hook.method()).matches() ? Part.OBJECTS : Part.ORDER;
  }

  private static boolean isInterpreted(List<Frame> frames) {
    return frames.stream().anyMatch(f -> f.compiled() == Compiled.NOT);
  }

  private void countPlaces(List<Frame> stack, int end) {
    for (int i = end - 1; i >= 0; i--) {
      if (stack.get(i).compiled() != Compiled.INLINED) {
        slowPaths.merge(stack.get(i).name(), 1, Integer::sum);
        break;
      }
    }
    for (Frame frame : stack.subList(end, stack.size())) {
      if (!frame.isOfJdk()) {
        lines.merge(frame.name() + ":" + frame.line(), 1, Integer::sum);
        break;
      }
    }
  }

  int samples() {
    return samples;
  }

  /** The share of a part in all samples, in percent; 0 where there are none. */
  double percent(Part part) {
    return samples == 0 ? 0 : 100.0 * parts.getOrDefault(part, 0) / samples;
  }

  /** The lines of the program with most samples in their hooks, each with its share in percent. */
  String hottestLines(int count) {
    return hottest(lines, count);
  }

  /** The same of the agent's methods that were called for hooks. */
  String hottestSlowPaths(int count) {
    return hottest(slowPaths, count);
  }

  private String hottest(Map<String, Integer> of, int count) {
    return of.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .limit(count)
        .map(e -> e.getKey() + " " + Math.round(100.0 * e.getValue() / samples) + "%")
        .collect(Collectors.joining(", "));
  }
}
