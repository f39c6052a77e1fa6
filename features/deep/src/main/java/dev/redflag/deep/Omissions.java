package dev.redflag.deep;

import dev.redflag.analysis.run.Notice;
import dev.redflag.deep.agent.TestLog;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What a deep run did not check, and why. Safe for use by several threads. */
final class Omissions {
  private static final int NAMED_TESTS = 10;

  /** By the clause that says why they were not repeated. */
  private final Map<String, Set<String>> tests = new LinkedHashMap<>();

  private final Set<String> hosts = new TreeSet<>();
  private final Set<String> sentences = new LinkedHashSet<>();

  /** Notes the tests that a line of the ordinary run's log keeps from being repeated. */
  synchronized void addNotRepeated(TestLog.Line line, List<String> concerned) {
    switch (line.kind()) {
      case FAILED -> addTests("they failed in the ordinary run", concerned);
      case PROCESS -> addTests("they start a process", concerned);
      case HOST -> {
        hosts.add(line.value());
        addTests("they write to an address outside loopback", concerned);
      }
      default -> {} // A test that skips itself has nothing to check.
    }
  }

  /** Notes an attempt that the agent has refused in a repetition. */
  synchronized void addRefused(TestLog.Line line, List<String> concerned) {
    if (line.kind() == TestLog.Kind.HOST) {
      hosts.add(line.value());
    }
    addTests("Redflag stopped their attempt to reach a host or to start a process", concerned);
  }

  synchronized void addExcluded(String test) {
    addTests("the option not-repeated names them", List.of(test));
  }

  private void addTests(String reason, List<String> names) {
    names.forEach(name -> tests.computeIfAbsent(reason, key -> new TreeSet<>()).add(name));
  }

  synchronized void add(String sentence) {
    sentences.add(sentence);
  }

  /** Returns one notice for each cause. Only those for a report name every test. */
  synchronized List<Notice> notices(boolean isComplete) {
    List<String> lines = new ArrayList<>();
    tests.forEach(
        (reason, names) ->
            lines.add("not repeated, because " + reason + ": " + list(names, isComplete) + "."));
    if (!hosts.isEmpty()) {
      lines.add(
          "if repeated calls are safe for "
              + list(hosts, isComplete)
              + ", name it in the option allowed-hosts.");
    }
    lines.addAll(sentences);
    return lines.stream().map(line -> new Notice(Notice.Kind.WARNING, line)).toList();
  }

  private static String list(Set<String> names, boolean isComplete) {
    int more = isComplete ? 0 : Math.max(0, names.size() - NAMED_TESTS);
    return names.stream()
            .limit(names.size() - more)
            .map(
                name ->
                    (isComplete || name.indexOf('#') < 0)
                        ? name
                        : name.replaceFirst("^[^#]*\\.", ""))
            .collect(Collectors.joining(", "))
        + (more == 0 ? "" : " and " + more + " more");
  }
}
