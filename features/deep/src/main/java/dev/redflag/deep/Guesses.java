package dev.redflag.deep;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Frames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The classes that the second pass of twins shares although nothing declares them thread-safe:
 * those that hold a concurrent collection, and those that a change has edited.
 */
final class Guesses {
  /** By guessed class, the marks of its methods. */
  private final Map<String, List<Integer>> marks = new TreeMap<>();

  private final Map<String, String> superclasses = new HashMap<>();

  void add(String className, List<Integer> ofMethods) {
    marks.computeIfAbsent(className, key -> new ArrayList<>()).addAll(ofMethods);
  }

  /** Adds the classes of a change. Only their changed methods make a test worth repeating. */
  void addEdited(Map<String, List<Integer>> classes) {
    marks.putAll(classes);
  }

  void addSubclass(String className, String superclass) {
    superclasses.put(className, superclass);
  }

  Set<String> classes() {
    return Collections.unmodifiableSet(marks.keySet());
  }

  Set<Integer> marks() {
    return marks.values().stream().flatMap(List::stream).collect(Collectors.toSet());
  }

  /**
   * Returns the guessed classes on which a finding may rest, with the outermost first. A finding
   * names the class that declares a field, and the shared instance may be of a related one.
   */
  List<String> behind(Finding finding) {
    List<String> names = new ArrayList<>();
    finding
        .context()
        .sharedThrough()
        .forEach(field -> names.add(field.substring(0, Math.max(0, field.lastIndexOf('.')))));
    List<String> roots = names.stream().limit(1).toList();
    finding
        .lanes()
        .forEach(
            lane -> lane.steps().forEach(step -> names.add(Frames.className(step.location()))));
    return Stream.concat(
            names.stream().filter(marks::containsKey), roots.stream().flatMap(this::relativesOf))
        .distinct()
        .toList();
  }

  private Stream<String> relativesOf(String className) {
    Set<String> ancestors = ancestorsOf(className);
    return marks.keySet().stream()
        .filter(guessed -> ancestors.contains(guessed) || ancestorsOf(guessed).contains(className));
  }

  /** Two class loaders may define one name differently, so the names can form a cycle. */
  private Set<String> ancestorsOf(String className) {
    Set<String> ancestors = new HashSet<>();
    String parent = superclasses.get(className);
    while (parent != null && !ancestors.contains(parent)) {
      ancestors.add(parent);
      parent = superclasses.get(parent);
    }
    return ancestors;
  }
}
