import org.junit.jupiter.api.Test;

class MoreTest {
  @Test
  void sharesACache() throws InterruptedException {
    Shop.Cache cache = new Shop.Cache();
    cache.put("a");
    ShopTest.together(() -> cache.put("b"), new Shop.Mailbox().postman());
    Runnable next = () -> Shop.Locking.run(cache, Shop.Ids::next);
    ShopTest.together(next, next);
  }
}
