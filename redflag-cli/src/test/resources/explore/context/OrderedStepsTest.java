import java.nio.file.*;
import java.util.List;
import org.junit.jupiter.api.*;

/** Only the second test is concurrent, and it touches no file. Expected under explore: all pass. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OrderedStepsTest {
  static final Path TABLE = Path.of("orders.txt");

  @Test
  @Order(1)
  void inserts() throws Exception {
    Files.writeString(TABLE, "order\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  @Test
  @Order(2)
  void usesAThread() throws Exception {
    Thread other = new Thread(() -> {});
    other.start();
    other.join();
  }

  @Test
  @Order(3)
  void counts() throws Exception {
    Assertions.assertEquals(List.of("order"), Files.readAllLines(TABLE));
  }

  @AfterAll
  static void drop() throws Exception {
    Files.deleteIfExists(TABLE);
  }
}
