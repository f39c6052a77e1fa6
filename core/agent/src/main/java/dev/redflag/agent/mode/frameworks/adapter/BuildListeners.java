package dev.redflag.agent.mode.frameworks.adapter;

import dev.redflag.runtime.thread.Prefixes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The listeners that the build or a suite file has given to JUnit 4 or TestNG in this JVM. A
 * listener may set tests up, so a repetition needs them too. Safe for use by several threads.
 */
public final class BuildListeners {
  private static final String KEY = "listener ";

  private static final Prefixes OF_TOOLS =
      Prefixes.of(
          "org.testng.",
          "org.junit.",
          "junit.",
          "org.apache.maven.",
          "org.apache.tools.ant.",
          "org.gradle.",
          "org.eclipse.",
          "org.jacoco.",
          "com.intellij.");

  /** Guarded by the class. */
  private static final List<String> NAMES = new ArrayList<>();

  private BuildListeners() {}

  /** Notes a listener, and returns false if it is none that a configuration can name. */
  public static synchronized boolean add(Object listener) {
    Class<?> type = listener.getClass();
    boolean isNew =
        !OF_TOOLS.match(type.getName())
            && !NAMES.contains(type.getName())
            && Stream.of(type.getConstructors()).anyMatch(each -> each.getParameterCount() == 0);
    if (isNew) {
      NAMES.add(type.getName());
    }
    return isNew;
  }

  /** Returns the listeners as parameters of a framework. */
  public static synchronized Map<String, String> parameters() {
    Map<String, String> parameters = new HashMap<>();
    NAMES.forEach(name -> parameters.put(KEY + parameters.size(), name));
    return parameters;
  }

  /** Returns the names of the listeners' classes in some parameters, in their order. */
  public static List<String> namesIn(Map<String, String> parameters) {
    List<String> names = new ArrayList<>();
    while (parameters.containsKey(KEY + names.size())) {
      names.add(parameters.getOrDefault(KEY + names.size(), ""));
    }
    return names;
  }
}
