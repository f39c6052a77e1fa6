import static org.testng.Assert.assertEquals;

import org.testng.annotations.*;

public class TestNgTest {
  private final Shop.Orders orders = new Shop.Orders();
  private final ThreadLocal<Shop.Basket> bound = new ThreadLocal<>();
  private Shop.Basket basket;

  @BeforeMethod
  public void setUp() {
    basket = new Shop.Basket();
    bound.set(basket);
  }

  @AfterMethod
  public void tearDown() {
    System.out.println("tear-down in " + Thread.currentThread().getName());
  }

  @Test
  public void testFixture() {
    assertEquals(1, bound.get().add());
    assertEquals(2, basket.add());
  }

  @Test(dataProvider = "numbers", timeOut = 600_000)
  public void testService(int number) {
    orders.place();
  }

  @Test
  public void testThrows() {
    assertEquals(false, Thread.currentThread().getName().equals("twin 2"));
  }

  @Test(expectedExceptions = IllegalStateException.class)
  public void testExpects() {
    throw new IllegalStateException();
  }

  @DataProvider
  public Object[][] numbers() {
    return new Object[][] {{1}};
  }
}
