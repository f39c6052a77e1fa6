package programs;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.redflag.runtime.thread.Threads;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs each program of a list as a JUnit test, after a test that uses one thread. */
public final class CorpusAsTests {
  private static Path list;
  private static URL classes;
  private static int beganAlone;

  private int value;

  /** Takes a file with the names of the main classes, and their directory. */
  public static void main(String[] args) throws IOException {
    list = Path.of(args[0]);
    classes = Path.of(args[1]).toUri().toURL();
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request().selectors(selectClass(Cases.class)).build(),
            listener);
    System.out.println("\n" + listener.getSummary().getTestsSucceededCount() + " passed");
    System.out.println(beganAlone + " began alone");
    System.exit(0);
  }

  static class Cases {
    @TestFactory
    Stream<DynamicTest> programs() throws IOException {
      return Files.readAllLines(list).stream()
          .flatMap(
              program ->
                  Stream.of(
                      dynamicTest("alone", CorpusAsTests::workAlone),
                      dynamicTest(program, () -> run(program))));
    }
  }

  private static void workAlone() {
    for (int i = 0; i < 100_000; i++) {
      new CorpusAsTests().value = i;
    }
  }

  private static void run(String program) throws Exception {
    beganAlone += Threads.current().isAlone() ? 1 : 0;
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {classes}, ClassLoader.getPlatformClassLoader())) {
      Class.forName(program, true, loader)
          .getMethod("main", String[].class)
          .invoke(null, (Object) new String[0]);
    }
  }
}
