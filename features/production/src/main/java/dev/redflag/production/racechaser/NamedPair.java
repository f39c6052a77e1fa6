package dev.redflag.production.racechaser;

import dev.redflag.production.instrument.sampling.AccessSite;
import dev.redflag.production.reweave.NamedAccesses;
import dev.redflag.runtime.site.SiteName;
import dev.redflag.runtime.site.SitePair;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The accesses that a pair names, found in the classes as they are loaded, and why the pair names
 * none, or none that can race. A name that fits several accesses, such as a line, stands for those
 * that conflict with an access of the other name. Not for several threads at once.
 */
final class NamedPair {
  /** Why an access of a class of the JDK is none that can be chased, as a clause. */
  static final String OF_JDK = "it belongs to the JDK, whose accesses are not instrumented";

  private final SitePair pair;

  /** What the names stand for in the class that was loaded last; empty before. */
  private List<AccessSite> first = List.of();

  private List<AccessSite> second = List.of();
  private String problem;

  NamedPair(SitePair pair) {
    this.pair = pair;
  }

  /** Internal names of the classes that hold a pair. */
  static Set<String> classes(SitePair pair) {
    Set<String> names = new HashSet<>();
    names.add(pair.first().className().replace('.', '/'));
    names.add(pair.second().className().replace('.', '/'));
    return names;
  }

  /** Whether a class holds one of the two. */
  boolean concerns(String className) {
    return pair.first().className().equals(className)
        || pair.second().className().equals(className);
  }

  /** Looks for the pair among the accesses of a class. */
  void find(String className, List<AccessSite> accesses) {
    if (pair.first().className().equals(className)) {
      first = named(pair.first(), accesses);
    }
    if (pair.second().className().equals(className)) {
      second = named(pair.second(), accesses);
    }
    if (first.isEmpty() || second.isEmpty()) {
      return;
    }
    List<AccessSite> conflicting = conflicting(first, second);
    if (conflicting.isEmpty()) {
      refuse(
          first.size() == 1 && second.size() == 1
              ? mismatch(first.get(0), second.get(0))
              : "the two sites have no variable in common that one of them writes");
      return;
    }
    second = conflicting(second, first);
    first = conflicting;
  }

  private List<AccessSite> named(SiteName name, List<AccessSite> accesses) {
    NamedAccesses named = NamedAccesses.of(name, accesses);
    refuse(named.whyNone());
    return named.free();
  }

  private static List<AccessSite> conflicting(List<AccessSite> sites, List<AccessSite> others) {
    List<AccessSite> conflicting = new ArrayList<>();
    for (AccessSite site : sites) {
      for (AccessSite other : others) {
        if (mismatch(site, other) == null) {
          conflicting.add(site);
          break;
        }
      }
    }
    return conflicting;
  }

  /** The accesses that the first name stands for, as far as is known. */
  List<AccessSite> first() {
    return first;
  }

  /** The accesses that the second name stands for, as far as is known. */
  List<AccessSite> second() {
    return second;
  }

  /** The accesses of both names. */
  List<AccessSite> both() {
    List<AccessSite> both = new ArrayList<>(first);
    both.addAll(second);
    return both;
  }

  /** Whether a conflict remains between two accesses that are not among the excluded ones. */
  boolean conflictsWithout(Set<AccessSite> excluded) {
    List<AccessSite> firsts = new ArrayList<>(first);
    List<AccessSite> seconds = new ArrayList<>(second);
    firsts.removeAll(excluded);
    seconds.removeAll(excluded);
    if (first.isEmpty() || second.isEmpty()) {
      return !firsts.isEmpty() || !seconds.isEmpty(); // the other class may still be loaded
    }
    return !conflicting(firsts, seconds).isEmpty();
  }

  /** Whether the pair accesses a field of that name and type, as far as is known. */
  boolean isOfField(String field, String descriptor) {
    for (AccessSite site : both()) {
      if (!site.isElement() && site.field().equals(field) && site.type().equals(descriptor)) {
        return true;
      }
    }
    return false;
  }

  /** Why there is no such pair, as a clause; null where nothing is wrong so far. */
  String problem() {
    return problem;
  }

  /** Notes that a class of the pair gets no hooks. */
  void refuseClass(String className, String reason) {
    refuse(className + " cannot be instrumented: " + reason);
  }

  private void refuse(String reason) {
    problem = problem == null ? reason : problem;
  }

  /** What of the pair was never met, as a sentence; null where both accesses were. */
  String missing() {
    if (!first.isEmpty() && !second.isEmpty()) {
      return null;
    }
    SiteName absent = first.isEmpty() ? pair.first() : pair.second();
    return "the pair was not checked: the class " + absent.className() + " was not loaded.";
  }

  /** Why two accesses cannot be to one location in a race, as a clause; else null. */
  private static String mismatch(AccessSite a, AccessSite b) {
    if (!a.isWrite() && !b.isWrite()) {
      return "both accesses are reads, which cannot race";
    }
    boolean same =
        a.isCall() || b.isCall()
            ? a.isCall() && b.isCall()
            : a.isElement()
                ? b.isElement()
                : a.field().equals(b.field())
                    && a.type().equals(b.type())
                    && a.isStatic() == b.isStatic();
    return same ? null : "the first is an access to " + what(a) + ", the second to " + what(b);
  }

  private static String what(AccessSite site) {
    if (site.isCall()) {
      return "a JDK object";
    }
    return site.isElement()
        ? "an array element"
        : (site.isStatic() ? "the static field " : "the field ")
            + site.fieldOwner()
            + "."
            + site.field();
  }
}
