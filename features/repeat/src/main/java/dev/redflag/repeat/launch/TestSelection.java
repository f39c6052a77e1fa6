package dev.redflag.repeat.launch;

import dev.redflag.analysis.finding.Printable;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a launcher runs: only the tests and set-up methods that an earlier run has selected. A
 * launcher therefore needs to know none of the filters of a build.
 *
 * @param containers the outermost classes, in their order; the JUnit Platform also takes unique ids
 * @param parameters the framework's settings in the earlier run
 * @param ids the {@linkplain #normalize normalized} ids of everything that may run
 * @param suiteSetUps the classes that set up the whole suite with other settings
 */
public record TestSelection(
    List<String> containers,
    Map<String, String> parameters,
    Set<String> ids,
    List<TestSelection> suiteSetUps) {
  private static final Pattern ADDRESS =
      Pattern.compile("@\\p{XDigit}{5,16}\\b|(?<=\\$\\$Lambda)(\\$\\d+)?(/|%2F)(0x)?\\p{XDigit}+");

  /**
   * The parameters in a name of JUnit 4, or in the unique id that the JUnit Platform makes of it.
   */
  private static final Pattern VARIANT = Pattern.compile("%5B[^]]*%5D|\\[.*](?=\\([^()]+\\)$)");

  /** Returns an id in one line, without the addresses of objects, which differ between JVMs. */
  public static String normalize(String id) {
    return ADDRESS.matcher(Printable.wellFormed(id)).replaceAll("").replaceAll("\\p{Cntrl}", " ");
  }

  /** Returns true if the test, the container or the set-up method with this id may run. */
  public boolean includes(String id) {
    return ids.contains(normalize(id));
  }

  /**
   * Returns true for a node that an engine runs inside a selected test without reporting it, as
   * Spock does with the only iteration of a feature.
   */
  public boolean includesAsPart(String id) {
    String parent = normalize(id.substring(0, id.lastIndexOf("]/[") + 1));
    String prefix = parent + '/';
    return ids.contains(parent) && ids.stream().noneMatch(other -> other.startsWith(prefix));
  }

  /** Returns this selection with the JUnit Platform's parallel execution turned off. */
  public TestSelection oneAtATime() {
    Map<String, String> changed = new HashMap<>(parameters);
    changed.put(PlatformLauncher.PARALLEL, "false");
    return new TestSelection(containers, changed, ids, suiteSetUps);
  }

  /**
   * Returns this selection for a JVM in which parameters of JUnit 4 may have other names. A method
   * keeps its variants only if the earlier run had as many, and so had left none of them out.
   *
   * @param found the ids of everything that the framework has found in this JVM
   */
  TestSelection withRenamed(Collection<String> found) {
    Map<String, Set<String>> earlier = byMethod(ids);
    Set<String> all = new HashSet<>(ids);
    byMethod(found)
        .forEach(
            (method, variants) -> {
              if (variants.size() == earlier.getOrDefault(method, Set.of()).size()) {
                all.addAll(variants);
              }
            });
    return new TestSelection(containers, parameters, all, suiteSetUps);
  }

  private static Map<String, Set<String>> byMethod(Collection<String> ids) {
    return ids.stream()
        .map(TestSelection::normalize)
        .filter(VARIANT.asPredicate())
        .collect(
            Collectors.groupingBy(id -> VARIANT.matcher(id).replaceAll(""), Collectors.toSet()));
  }
}
