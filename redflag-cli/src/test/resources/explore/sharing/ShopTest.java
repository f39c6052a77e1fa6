import org.junit.jupiter.api.Test;

class ShopTest {
  static void together(Runnable one, Runnable other) throws InterruptedException {
    Thread first = new Thread(one);
    Thread second = new Thread(other);
    first.start();
    second.start();
    first.join();
    second.join();
  }

  @Test
  void oneThread() {
    new Shop.Counter().add();
    new Shop.Cache().put("a");
    Shop.Ids.next();
  }

  @Test
  void ownInstances() throws InterruptedException {
    together(() -> new Shop.Counter().add(), () -> new Shop.Cache().put("a"));
  }

  @Test
  void fields() throws InterruptedException {
    Shop.Order order = new Shop.Order();
    Shop.Flag flag = new Shop.Flag();
    order.alone = 1;
    order.handedOver = 1;
    together(
        () -> {
          order.racy = order.limit;
          order.inTurn = order.handedOver;
          flag.done = true;
        },
        () -> order.racy = order.limit);
    order.alone = flag.done ? order.inTurn : 0;
  }
}
