package dev.redflag.deep;

import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;
import dev.redflag.agent.mode.frameworks.adapter.Framework;
import dev.redflag.repeat.launch.TestSelection;
import dev.redflag.repeat.record.TestLog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the JVMs of an ordinary run have selected, and so what a repetition may run. */
final class Selections {
  /** The settings with this number in the log of a JVM. */
  private record Key(String jvm, String number) {}

  /** A class that sets up other classes, and the id of its method if that serves a whole suite. */
  private record SetUp(Key key, String className, String id, boolean isBefore) {}

  private final Map<Key, Map<String, String>> parameters = new HashMap<>();
  private final Map<Key, Set<String>> ids = new HashMap<>();
  private final List<SetUp> setUps = new ArrayList<>();
  private final Predicate<String> maySetUp;

  /** Reads the logs, given which classes may set up other classes again. */
  Selections(List<TestLog.Line> lines, Predicate<String> maySetUp) {
    this.maySetUp = maySetUp;
    for (TestLog.Line line : lines) {
      Key key = new Key(line.jvm(), line.subject());
      switch (line.kind()) {
        case SETTINGS ->
            parameters.put(
                key,
                new Gson()
                    .fromJson(line.value(), new TypeToken<Map<String, String>>() {}.getType()));
        case SELECTED -> ids.computeIfAbsent(key, any -> new LinkedHashSet<>()).add(line.value());
        case SUITE_SET_UP, SUITE_TEAR_DOWN -> {
          String[] words = line.value().split(" ", 2);
          setUps.add(
              new SetUp(
                  new Key(line.jvm(), words[0]),
                  line.subject(),
                  words[1],
                  line.kind() == TestLog.Kind.SUITE_SET_UP));
        }
        default -> {}
      }
    }
  }

  /** Returns the selection of some classes, with the classes that have set them up. */
  TestSelection of(TestClass.Launch launch, List<String> classes) {
    Key key = new Key(launch.id(), launch.settings());
    Set<String> containers = new LinkedHashSet<>(classes);
    Set<String> selected = new LinkedHashSet<>(ids.getOrDefault(key, Set.of()));
    List<SetUp> ofOtherSettings = new ArrayList<>();
    for (SetUp setUp : setUps.stream().filter(each -> each.key.jvm.equals(key.jvm)).toList()) {
      if (setUp.key.equals(key) || launch.framework() != Framework.TESTNG) {
        Stream.of(setUp.className).filter(maySetUp).forEach(containers::add);
      } else if (!setUp.id.isEmpty() && suiteOf(setUp.key).equals(suiteOf(key))) {
        selected.add(setUp.id);
        ofOtherSettings.add(setUp);
      }
    }
    List<TestSelection> suiteSetUps =
        ofOtherSettings.stream()
            .filter(
                setUp -> maySetUp.test(setUp.className) && !containers.contains(setUp.className))
            .map(
                setUp ->
                    new TestSelection(
                        List.of(setUp.className), parametersOf(setUp.key), Set.of(), List.of()))
            .distinct()
            .toList();
    return new TestSelection(List.copyOf(containers), parametersOf(key), selected, suiteSetUps);
  }

  /** Returns a class that has set up the tests of a launch but may not do so again, if any. */
  @Nullable String missingSetUpOf(TestClass.Launch launch) {
    Key key = new Key(launch.id(), launch.settings());
    return setUps.stream()
        .filter(
            setUp ->
                setUp.key.jvm.equals(key.jvm) && setUp.isBefore && !maySetUp.test(setUp.className))
        .filter(
            setUp ->
                setUp.key.equals(key)
                    || launch.framework() != Framework.TESTNG
                    || (!setUp.id.isEmpty() && suiteOf(setUp.key).equals(suiteOf(key))))
        .map(SetUp::className)
        .findFirst()
        .orElse(null);
  }

  private Map<String, String> parametersOf(Key key) {
    return parameters.getOrDefault(key, Map.of());
  }

  private String suiteOf(Key key) {
    return parametersOf(key).getOrDefault("suite", "");
  }
}
