import static org.junit.Assert.assertEquals;

import java.util.List;
import org.junit.*;
import org.junit.runner.RunWith;
import org.junit.runners.Parameterized;

@RunWith(Parameterized.class)
public class Junit4Test {
  @Parameterized.Parameter public int number;
  private final Shop.Orders orders = new Shop.Orders();
  private final ThreadLocal<Shop.Basket> bound = new ThreadLocal<>();
  private Shop.Basket basket;

  @Before
  public void setUp() {
    basket = new Shop.Basket();
    bound.set(basket);
  }

  @After
  public void tearDown() {
    System.out.println("tear-down in " + Thread.currentThread().getName());
  }

  @Test
  public void testFixture() {
    assertEquals(1, bound.get().add());
    assertEquals(2, basket.add());
  }

  @Test(timeout = 600_000)
  public void testService() {
    orders.place();
  }

  @Test
  public void testThrows() {
    assertEquals(false, Thread.currentThread().getName().equals("twin 2"));
  }

  @Test(expected = IllegalStateException.class)
  public void testExpects() {
    throw new IllegalStateException();
  }

  @Parameterized.Parameters
  public static List<Object[]> numbers() {
    return List.<Object[]>of(new Object[] {1});
  }
}
