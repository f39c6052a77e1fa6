import static org.testng.Assert.assertEquals;

import java.util.concurrent.atomic.AtomicInteger;
import org.testng.annotations.*;

public class CountTest {
  AtomicInteger count;

  @BeforeMethod
  public void setUp() {
    count = new AtomicInteger();
  }

  static void twice(Runnable step) throws Exception {
    Thread other = new Thread(step);
    other.start();
    step.run();
    other.join();
  }

  @DataProvider
  public Object[][] amounts() {
    return new Object[][] {{1}, {2}};
  }

  @Test(dataProvider = "amounts")
  public void adds(int amount) throws Exception {
    twice(() -> count.addAndGet(amount));
    assertEquals(count.get(), 2 * amount);
  }

  @Test
  public void losesAnUpdate() throws Exception {
    twice(() -> count.set(count.get() + 1));
    assertEquals(count.get(), 2);
  }

  @Test
  public void alone() {}
}
