// Runs JUnit Platform classes in the given order. An argument KEY=VALUE is a configuration
// parameter.
import java.util.*;
import org.junit.platform.engine.*;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.*;
import org.junit.platform.launcher.core.*;

public class RunTests {
  /** Like a thread of Gradle, it is woken for each test. */
  static Thread reporter;

  public static void main(String[] args) {
    Map<String, String> parameters = new HashMap<>();
    boolean[] failed = {false};
    if (Boolean.getBoolean("reporter")) {
      reporter =
          new Thread(
              () -> {
                while (true) java.util.concurrent.locks.LockSupport.park();
              });
      reporter.start();
    }
    for (String argument : args) {
      String[] parts = argument.split("=", 2);
      if (parts.length == 2) {
        parameters.put(parts[0], parts[1]);
        continue;
      }
      LauncherDiscoveryRequest request =
          LauncherDiscoveryRequestBuilder.request()
              .selectors(DiscoverySelectors.selectClass(argument))
              .configurationParameters(parameters)
              .build();
      LauncherFactory.create()
          .execute(
              request,
              new TestExecutionListener() {
                @Override
                public void executionStarted(TestIdentifier id) {
                  java.util.concurrent.locks.LockSupport.unpark(reporter);
                }

                @Override
                public void executionFinished(TestIdentifier id, TestExecutionResult result) {
                  if (result.getStatus() == TestExecutionResult.Status.FAILED) failed[0] = true;
                  if (id.isTest())
                    System.out.println("RESULT " + id.getDisplayName() + " " + result.getStatus());
                }
              });
    }
    System.exit(failed[0] ? 1 : 0);
  }
}
