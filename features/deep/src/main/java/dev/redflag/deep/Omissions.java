package dev.redflag.deep;

import dev.redflag.repeat.guard.Consent;
import dev.redflag.text.Plural;
import java.util.ArrayList;
import java.util.Comparator;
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

  /**
   * Why tests are not repeated.
   *
   * @param advice what the user can do, as a sentence
   */
  record Reason(String clause, String advice) {}

  private final Map<Reason, Set<String>> tests =
      new TreeMap<>(Comparator.comparing(Reason::clause));

  private final Set<String> ofOtherEngines = new TreeSet<>();
  final Consent consent = new Consent();
  private final Set<Gap> others = new LinkedHashSet<>();

  /** Notes a test, or a class whose tests never started. */
  synchronized void addNotRepeated(String name, Reason reason) {
    tests.computeIfAbsent(reason, key -> new TreeSet<>()).add(name);
  }

  /** Notes tests that only their own engine can run. */
  synchronized void addOfOtherEngine(Set<String> names) {
    ofOtherEngines.addAll(names);
  }

  synchronized void add(Gap gap) {
    others.add(gap);
  }

  /** Returns one gap for each cause, given what lists the names of tests. */
  synchronized List<Gap> gaps(Function<Set<String>, String> names) {
    List<Gap> gaps = new ArrayList<>();
    tests.forEach(
        (reason, some) ->
            gaps.add(
                new Gap(
                    some.size(),
                    "not repeated, because "
                        + reason.clause
                        + ": "
                        + names.apply(some)
                        + ". "
                        + reason.advice)));
    consent.lines(names).forEach(line -> gaps.add(new Gap(line.tests(), line.text())));
    if (!ofOtherEngines.isEmpty()) {
      gaps.add(
          new Gap(
              ofOtherEngines.size(),
              "twins and exploration do not support the engine of %s: %s. Only tests of JUnit and TestNG get those steps."
                  .formatted(
                      Plural.of(ofOtherEngines.size(), "test"), names.apply(ofOtherEngines))));
    }
    gaps.addAll(others);
    return gaps;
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
