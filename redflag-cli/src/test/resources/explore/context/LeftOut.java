import static org.junit.jupiter.api.Assertions.*;

import dev.redflag.junit.*;
import java.nio.file.*;
import org.junit.jupiter.api.*;

/** Tests that fail by themselves, repeat side effects, or cannot start in a worker. */
class LeftOut {
  static class FailsOrdinarily {
    @Test
    void flaky() throws Exception {
      Contexts.count(true);
      assertTrue(Contexts.isInWorker(), "stands for an unlucky ordinary run");
    }
  }

  static class NeverReady {
    @BeforeAll
    static void setUp() {
      while (Contexts.isInWorker()) Thread.onSpinWait();
    }

    @Test
    void correct() throws Exception {
      Contexts.count(false);
    }
  }

  static class AlwaysFails {
    @Test
    void broken() throws Exception {
      Contexts.count(false);
      fail("always");
    }
  }

  @TestMethodOrder(MethodOrderer.MethodName.class)
  static class Steps {
    static boolean prepared;

    @Test
    @NotExplored
    void a_excluded() {
      Contexts.log("excluded");
    }

    @Test
    void b_prepares() {
      prepared = true;
      Contexts.log("row");
    }

    @Explore(schedules = 3)
    void c_needsIt() {
      assertTrue(prepared);
    }

    @Test
    void d_counts() throws Exception {
      assertFalse(Files.readString(Path.of("events.log")).contains("worker row"));
    }
  }

  @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
  static class Scratch {
    static String table = "real";

    @Test
    @Order(1)
    void selects() {
      table = "scratch";
    }

    @Test
    @Order(2)
    void clears() throws Exception {
      Contexts.log(table);
      Contexts.count(false);
    }
  }

  @TestMethodOrder(MethodOrderer.MethodName.class)
  static class OnlyOnce {
    static int runs;

    @BeforeAll
    static void setUp() throws Exception {
      Files.createFile(Path.of("taken"));
    }

    @AfterAll
    static void tearDown() throws Exception {
      Files.delete(Path.of("taken"));
    }

    @Explore(schedules = 20)
    void a_correct() throws Exception {
      Contexts.count(false);
    }

    @Test
    void b_racy() throws Exception {
      Contexts.count(!Boolean.getBoolean("fixed"));
    }

    @Test
    void c_sequential() {
      assertEquals(1, ++runs);
    }

    @Test
    void d_skips() {
      Assumptions.assumeTrue(false);
    }

    @Test
    void e_unrepeatable() throws Exception {
      Contexts.count(false);
      assertEquals(2, ++runs);
    }
  }
}
