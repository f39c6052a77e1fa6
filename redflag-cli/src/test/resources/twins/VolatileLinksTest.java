import org.junit.jupiter.api.Test;

class VolatileLinksTest {
  static final VolatileLinks SHARED = new VolatileLinks();

  @Test
  void resetsInTwoThreads() throws Exception {
    VolatileLinks links = new VolatileLinks();
    Thread other = new Thread(links::reset);
    other.start();
    links.reset();
    links.describe();
    links.link(null);
    other.join();
  }

  @Test
  void usesSharedLinks() throws Exception {
    SHARED.reset();
    SHARED.link(null);
    SHARED.describe();
  }
}
