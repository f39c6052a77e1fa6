import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Its second set-up fails, and either tear-down removes the fixture. Each framework can run it. */
public class SingleFixtureTest {
  private static final Set<String> ROWS = ConcurrentHashMap.newKeySet();
  private final Shop.Orders orders = new Shop.Orders();

  @org.junit.Before
  @org.junit.jupiter.api.BeforeEach
  @org.testng.annotations.BeforeMethod
  public void insert() {
    if (!ROWS.add("row")) {
      throw new IllegalStateException("duplicate key");
    }
  }

  @org.junit.After
  @org.junit.jupiter.api.AfterEach
  @org.testng.annotations.AfterMethod(alwaysRun = true)
  public void delete() {
    ROWS.clear();
    System.out.println("tear-down in " + Thread.currentThread().getName());
  }

  @org.junit.Test
  @org.junit.jupiter.api.Test
  @org.testng.annotations.Test
  public void places() {
    orders.place();
    System.out.println(Thread.currentThread().getName() + " sees " + ROWS);
  }
}
