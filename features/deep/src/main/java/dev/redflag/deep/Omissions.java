package dev.redflag.deep;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The tests and the steps that a deep run leaves out from the start, and why. Safe for several
 * threads.
 */
final class Omissions {
  /** The console lists no further name once a list has this many characters. */
  private static final int LIST_LENGTH = 150;

  /** By the clause that says why they were not repeated. */
  private final Map<String, Set<String>> tests = new TreeMap<>();

  private final Set<String> hosts = new TreeSet<>();
  private final Set<String> sentences = new LinkedHashSet<>();

  /** Notes a test, or a class whose tests never started, with a clause that says why. */
  synchronized void addNotRepeated(String name, String reason) {
    tests.computeIfAbsent(reason, key -> new TreeSet<>()).add(name);
  }

  synchronized void addHost(String host) {
    hosts.add(host);
  }

  synchronized void add(String sentence) {
    sentences.add(sentence);
  }

  /** Returns one sentence for each cause, given what lists the names of tests. */
  synchronized List<String> sentences(Function<Set<String>, String> names) {
    List<String> lines = new ArrayList<>();
    tests.forEach(
        (reason, some) ->
            lines.add("not repeated, because " + reason + ": " + names.apply(some) + "."));
    if (!hosts.isEmpty()) {
      lines.add(
          "if repeated calls are safe for "
              + names.apply(hosts)
              + ", name it in the option allowed-hosts.");
    }
    lines.addAll(sentences);
    return lines;
  }

  /** Lists all names, for a report. */
  static String all(Set<String> names) {
    return String.join(", ", names);
  }

  /** Lists the first names without their packages, for the console. */
  static String first(Set<String> names) {
    StringJoiner list = new StringJoiner(", ");
    Iterator<String> rest = names.iterator();
    int more = names.size();
    for (; rest.hasNext() && list.length() < LIST_LENGTH; more--) {
      String name = rest.next();
      list.add(name.indexOf('#') < 0 ? name : name.replaceFirst("^[^#]*\\.", ""));
    }
    return list + (more == 0 ? "" : " and " + more + " more");
  }
}
