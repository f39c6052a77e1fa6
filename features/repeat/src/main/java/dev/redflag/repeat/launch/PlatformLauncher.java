package dev.redflag.repeat.launch;

import dev.redflag.agent.tests.Reflective;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs classes on the JUnit Platform. A worker runs one test at a time. */
public final class PlatformLauncher implements TestLauncher {
  public static final String PARALLEL = "junit.jupiter.execution.parallel.enabled";

  private static final String PLATFORM = "org.junit.platform.";

  private final List<String> engineIds;
  private final boolean isWorker;
  private @Nullable Object listener;

  PlatformLauncher(List<String> engineIds, boolean isWorker) {
    this.engineIds = engineIds;
    this.isWorker = isWorker;
  }

  @Override
  public @Nullable Throwable firstFailure() {
    return Junit4Launcher.firstOf(
        listener == null ? null : Reflective.call(listener, "getSummary"));
  }

  @Override
  public void run(TestSelection tests) throws ReflectiveOperationException {
    List<Object> selectors = new ArrayList<>();
    for (String name : tests.containers()) {
      selectors.add(
          Reflective.load(PLATFORM + "engine.discovery.DiscoverySelectors")
              .getMethod(name.startsWith("[") ? "selectUniqueId" : "selectClass", String.class)
              .invoke(null, name));
    }
    Object engines =
        Reflective.load(PLATFORM + "launcher.EngineFilter")
            .getMethod("includeEngines", List.class)
            .invoke(null, engineIds);
    Object builder =
        Reflective.load(PLATFORM + "launcher.core.LauncherDiscoveryRequestBuilder")
            .getMethod("request")
            .invoke(null);
    Reflective.call(builder, "selectors", selectors);
    Reflective.call(builder, "filters", arrayOf(PLATFORM + "engine.Filter", engines));
    if (!isWorker) {
      Reflective.call(builder, "filters", arrayOf(PLATFORM + "engine.Filter", filterOf(tests)));
    }
    Reflective.call(builder, "configurationParameters", tests.parameters());
    if (isWorker) {
      Reflective.call(builder, "configurationParameter", PARALLEL, "false");
    }
    Object summary = Reflective.create(PLATFORM + "launcher.listeners.SummaryGeneratingListener");
    listener = summary;
    Object launcher =
        isWorker
            ? launcherWithoutListeners()
            : Reflective.load(PLATFORM + "launcher.core.LauncherFactory")
                .getMethod("create")
                .invoke(null);
    Class<?> request = Reflective.load(PLATFORM + "launcher.LauncherDiscoveryRequest");
    Object listeners = arrayOf(PLATFORM + "launcher.TestExecutionListener", summary);
    Reflective.load(PLATFORM + "launcher.Launcher")
        .getMethod("execute", request, listeners.getClass())
        .invoke(launcher, Reflective.get(builder, "build"), listeners);
  }

  private static Object filterOf(TestSelection tests) throws ReflectiveOperationException {
    Method includedIf =
        Reflective.load(PLATFORM + "engine.FilterResult").getMethod("includedIf", boolean.class);
    IdentityHashMap<Object, TestSelection> byEngine = new IdentityHashMap<>();
    return Callbacks.implement(
        Reflective.load(PLATFORM + "launcher.PostDiscoveryFilter"),
        "apply",
        node ->
            includedIf.invoke(
                null,
                byEngine
                    .computeIfAbsent(rootOf(node), root -> tests.withRenamed(idsBelow(root)))
                    .includes(idOf(node))));
  }

  private static String idOf(Object node) {
    return Reflective.get(node, "getUniqueId").toString();
  }

  private static Object rootOf(Object node) {
    Object parent = Reflective.orNull(Reflective.call(node, "getParent"));
    return parent == null ? node : rootOf(parent);
  }

  private static List<String> idsBelow(Object root) {
    return ((Set<?>) Reflective.get(root, "getChildren"))
        .stream()
            .flatMap(child -> Stream.concat(Stream.of(idOf(child)), idsBelow(child).stream()))
            .toList();
  }

  /** Session listeners stay, because they set up what tests need. */
  private static Object launcherWithoutListeners() throws ReflectiveOperationException {
    Class<?> config = Reflective.load(PLATFORM + "launcher.core.LauncherConfig");
    Object builder = config.getMethod("builder").invoke(null);
    for (String kind : List.of("TestExecution", "LauncherDiscovery")) {
      String option = "enable" + kind + "ListenerAutoRegistration";
      if (Reflective.declared(builder.getClass(), option, 1) != null) {
        Reflective.call(builder, option, false);
      }
    }
    return Reflective.load(PLATFORM + "launcher.core.LauncherFactory")
        .getMethod("create", config)
        .invoke(null, Reflective.get(builder, "build"));
  }

  private static Object arrayOf(String type, Object element) throws ClassNotFoundException {
    Object array = Array.newInstance(Reflective.load(type), 1);
    Array.set(array, 0, element);
    return array;
  }
}
