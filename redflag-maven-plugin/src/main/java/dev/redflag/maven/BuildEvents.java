package dev.redflag.maven;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import org.apache.maven.execution.ExecutionEvent;
import org.apache.maven.execution.ExecutionListener;
import org.apache.maven.execution.MavenSession;

/**
 * Adds a listener to a running build, in front of the one that prints Maven's log. A build
 * extension could do the same, but could not be added from the command line.
 */
final class BuildEvents {
  private BuildEvents() {}

  static void listen(MavenSession session, TestExecutions tests, Runnable atEnd) {
    ExecutionListener next = session.getRequest().getExecutionListener();
    ForkedModules forks = new ForkedModules();
    Object listener =
        Proxy.newProxyInstance(
            ExecutionListener.class.getClassLoader(),
            new Class<?>[] {ExecutionListener.class},
            (proxy, method, arguments) -> {
              if (arguments != null && arguments[0] instanceof ExecutionEvent event) {
                switch (method.getName()) {
                  case "mojoStarted" -> tests.started(event);
                  case "mojoSucceeded", "mojoFailed" -> tests.finished(event);
                  case "forkStarted" -> tests.onFork(event);
                  case "forkedProjectStarted" -> forks.onStart(event.getProject());
                  case "forkedProjectSucceeded" -> forks.onSuccess(event.getProject());
                  case "sessionEnded" -> {
                    atEnd.run();
                    forks.addToSummary(session);
                  }
                  default -> {}
                }
              }
              try {
                return next == null ? null : method.invoke(next, arguments);
              } catch (InvocationTargetException e) {
                throw e.getTargetException();
              }
            });
    session.getRequest().setExecutionListener((ExecutionListener) listener);
  }
}
