import java.nio.file.*;
import java.util.*;
import org.junit.jupiter.api.*;
import org.springframework.test.context.ContextConfiguration;

/** Each class logs the classes that its worker has set up so far. */
class Applications {
  static final boolean IN_WORKER = System.getProperty("java.io.tmpdir").contains("redflag-worker");
  static final List<String> classes = new ArrayList<>();

  abstract static class Base {
    @BeforeAll
    static void log(TestInfo info) throws Exception {
      classes.add(info.getTestClass().get().getSimpleName());
      if (IN_WORKER)
        Files.writeString(
            Path.of("events.log"),
            String.join(" ", classes) + "\n",
            StandardOpenOption.CREATE,
            StandardOpenOption.APPEND);
    }

    void work() {}

    @Test
    void runs() throws Exception {
      Thread other = new Thread(this::work);
      other.start();
      work();
      other.join();
    }
  }

  @ContextConfiguration
  static class First extends Base {}

  @ContextConfiguration
  static class Racy extends Base {
    int count;

    @Override
    void work() {
      if (IN_WORKER) count++;
    }
  }

  @ContextConfiguration
  static class TornDown extends Base {
    @AfterAll
    static void tearDown() {}
  }

  @ContextConfiguration
  static class Next extends Base {}

  @ContextConfiguration
  static class Disturbed extends Base {
    @BeforeAll
    static void needsNewWorker() {
      Assertions.assertFalse(IN_WORKER && classes.size() > 1);
    }
  }

  static class Plain extends Base {}
}
