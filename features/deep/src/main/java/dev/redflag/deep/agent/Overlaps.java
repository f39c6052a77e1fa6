package dev.redflag.deep.agent;

import dev.redflag.agent.context.CallStack;
import dev.redflag.agent.tests.TestTracker;
import dev.redflag.runtime.hook.SwitchListener;
import dev.redflag.runtime.thread.Prefixes;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the project's code runs in two threads at once. A request that the test waits for
 * is only a call in another thread. Any other thread counts, because a different schedule may
 * overlap it with the test.
 */
final class Overlaps implements SwitchListener {
  /** The packages through which web servers call an application. */
  private static final Prefixes SERVERS =
      Prefixes.of(
          "org.apache.catalina.core.",
          "org.eclipse.jetty.server.",
          "io.undertow.server.",
          "io.vertx.ext.web.impl.",
          "org.glassfish.jersey.server.",
          "org.jboss.resteasy.",
          "sun.net.httpserver.");

  private final Set<String> mainClasses = ConcurrentHashMap.newKeySet();

  void addMainClass(String name) {
    mainClasses.add(name);
  }

  @Override
  public boolean overlaps(@Nullable Thread previous, boolean isTestThread) {
    return !Boolean.FALSE.equals(
        TestTracker.unobserved(
            t ->
                (!isTestThread && !servesRequest())
                    || (previous != null && runsMainCode(previous))));
  }

  private static boolean servesRequest() {
    return CallStack.contains(frame -> SERVERS.match(frame.getClassName()));
  }

  /** A servlet filter does not count, because it returns after the test has its response. */
  private boolean runsMainCode(Thread thread) {
    return Stream.of(thread.getStackTrace())
        .anyMatch(
            frame ->
                mainClasses.contains(frame.getClassName())
                    && !WritingMethods.isFilter(frame.getMethodName()));
  }
}
