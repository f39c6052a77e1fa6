public class Junit3Test extends junit.framework.TestCase {
  private final Shop.Orders orders = new Shop.Orders();
  private final ThreadLocal<Shop.Basket> bound = new ThreadLocal<>();
  private Shop.Basket basket;

  @Override
  public void setUp() {
    basket = new Shop.Basket();
    bound.set(basket);
  }

  @Override
  public void tearDown() {
    System.out.println("tear-down in " + Thread.currentThread().getName());
  }

  public void testFixture() {
    assertEquals(1, bound.get().add());
    assertEquals(2, basket.add());
  }

  public void testService() {
    orders.place();
  }

  public void testThrows() {
    assertEquals(false, Thread.currentThread().getName().equals("twin 2"));
  }
}
