package dev.redflag.agent.mode;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Finds the features in the agent's jar. */
@NullMarked
public final class FeatureModules {
  private static final String LIST = "features.txt";
  private static final List<FeatureModule> ALL = load();

  private FeatureModules() {}

  /** Returns the features in the order of their ranks. */
  public static List<FeatureModule> all() {
    return ALL;
  }

  /** A {@code ServiceLoader} would load many JDK classes that the agent must then retransform. */
  private static List<FeatureModule> load() {
    Map<Integer, FeatureModule> byRank = new TreeMap<>();
    try (InputStream in = FeatureModules.class.getResourceAsStream(LIST)) {
      String names = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
      for (String name : names.split("\n", -1)) {
        if (!name.isBlank()) {
          FeatureModule feature =
              Class.forName(name.strip())
                  .asSubclass(FeatureModule.class)
                  .getConstructor()
                  .newInstance();
          if (byRank.put(feature.rank(), feature) != null) {
            throw new IllegalStateException("two features have the rank " + feature.rank());
          }
        }
      }
    } catch (IOException | ReflectiveOperationException e) {
      throw new IllegalStateException("cannot load a feature of the agent's jar", e);
    }
    return List.copyOf(byRank.values());
  }
}
