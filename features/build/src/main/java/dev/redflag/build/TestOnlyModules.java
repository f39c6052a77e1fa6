package dev.redflag.build;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the modules of a build that only tests use, so that they count as test code. */
public final class TestOnlyModules {
  /** A dependency of one module on another, and whether only its tests have it. */
  public record Use(String module, boolean isOfTests) {}

  private TestOnlyModules() {}

  /**
   * Returns those modules, as the tests of one module see them.
   *
   * @param uses by module, its direct dependencies
   */
  public static Set<String> of(String tested, Map<String, List<Use>> uses) {
    Set<String> helpers = new HashSet<>();
    for (int known = -1; known < helpers.size(); ) {
      known = helpers.size();
      Set<String> ofTests = new HashSet<>();
      Set<String> ofMain = new HashSet<>(Set.of(tested));
      uses.forEach(
          (user, all) ->
              all.forEach(
                  use ->
                      ((use.isOfTests || helpers.contains(user)) ? ofTests : ofMain)
                          .add(use.module)));
      ofTests.removeAll(ofMain);
      ofTests.retainAll(uses.keySet());
      helpers.addAll(ofTests);
    }
    return helpers;
  }
}
