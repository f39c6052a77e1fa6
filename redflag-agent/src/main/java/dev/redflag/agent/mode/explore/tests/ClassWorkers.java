package dev.redflag.agent.mode.explore.tests;

import dev.redflag.agent.context.CodeLocation;
import dev.redflag.agent.mode.explore.frameworks.FoundTest;
import dev.redflag.agent.mode.explore.search.Limits;
import dev.redflag.agent.mode.explore.search.SearchResult;
import dev.redflag.agent.mode.explore.worker.Results;
import dev.redflag.agent.mode.explore.worker.Worker;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.finding.Finding;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.redflag.ExploreMain;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** Keeps one worker JVM for the class whose tests are being explored. Callers synchronize. */
final class ClassWorkers {
  private final Results results;
  private final String classPath = System.getProperty("java.class.path", "");
  private final Map<String, String> properties = new HashMap<>();

  /** The findings of the workers that no test has taken yet. */
  private final List<Finding> findings = new ArrayList<>();

  /** By class, why a worker cannot set it up. */
  private final Map<String, String> refusals = new HashMap<>();

  private volatile @Nullable Worker worker;
  private String className = "";

  ClassWorkers(Results results) {
    this.results = results;
  }

  /** Notes the system properties that a build tool has set, before a test changes them. */
  void noteProperties() {
    Properties now = System.getProperties();
    now.stringPropertyNames().forEach(name -> properties.put(name, now.getProperty(name, "")));
  }

  /** Explores a test in the worker of its class. */
  Exploration explore(FoundTest test, Limits limits) {
    return results.investigate(
        test.id().name(), test.id(), limits, next -> search(test, next), () -> start(test));
  }

  /** Returns the findings since the last call. */
  List<Finding> takeFindings() {
    List<Finding> taken = List.copyOf(findings);
    findings.clear();
    return taken;
  }

  private SearchResult search(FoundTest test, Limits limits) throws IOException {
    String refusal = refusals.get(test.id().className());
    if (refusal != null) {
      return SearchResult.notExplored(test.id().name(), refusal);
    }
    if (!className.equals(test.id().className())) {
      close();
    }
    Worker current = worker == null ? start(test) : worker;
    worker = current;
    className = test.id().className();
    SearchResult result = current.search(test.id(), limits);
    String reason = String.valueOf(result.test().reason());
    if (reason.startsWith(WorkerTests.SET_UP_FAILED) || reason.startsWith(Worker.SET_UP_TOO_LONG)) {
      refusals.put(className, reason);
    }
    if (result.damaged()) {
      close();
    }
    return result;
  }

  private Worker start(FoundTest test) throws IOException {
    Class<?> type = Objects.requireNonNull(test.type());
    List<String> main = new ArrayList<>(type.desiredAssertionStatus() ? List.of("-ea") : List.of());
    main.addAll(List.of("-cp", classPathOf(type), ExploreMain.class.getName()));
    Map<String, String> all = new HashMap<>(properties);
    all.putAll(test.configuration());
    return Worker.start(
        results.command(main, all, new byte[0]), run -> findings.addAll(results.takeNew(run)));
  }

  /**
   * Returns this JVM's class path, and that of the loaders that a runner has created for a class.
   */
  private String classPathOf(Class<?> type) {
    Deque<String> entries = new ArrayDeque<>();
    for (ClassLoader loader = type.getClassLoader(); loader != null; loader = loader.getParent()) {
      URL[] urls = loader instanceof URLClassLoader known ? known.getURLs() : new URL[0];
      for (int i = urls.length - 1; i >= 0; i--) {
        if (urls[i].getProtocol().equals("file")) {
          entries.addFirst(CodeLocation.fileOf(urls[i]).getPath());
        }
      }
    }
    entries.addFirst(classPath.isEmpty() ? "." : classPath);
    return String.join(File.pathSeparator, entries);
  }

  /** Ends the worker unless it serves this class, or a class that encloses it. */
  void closeUnlessOf(String otherClass) {
    if (!(otherClass + '$').startsWith(className + '$')) {
      close();
    }
  }

  /**
   * Ends the worker. The tear-down of its class does not run, because it might harm later tests.
   */
  void close() {
    Worker current = worker;
    worker = null;
    if (current != null) {
      current.close();
    }
  }
}
