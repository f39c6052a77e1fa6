import org.junit.jupiter.api.Test;

class MoreTest {
  @Test
  void sharesACache() throws InterruptedException {
    Shop.Cache cache = new Shop.Cache();
    cache.put("a");
    ShopTest.together(() -> cache.put("b"), new Shop.Mailbox().postman());
    ShopTest.together(Shop.Ids::next, Shop.Ids::next);
  }
}
