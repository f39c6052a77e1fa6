import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.fail;

import dev.redflag.junit.Explore;
import dev.redflag.junit.NotTwinned;
import dev.redflag.junit.Twins;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class RacyTest {
  final Shop.Counter counter = new Shop.Counter(new Shop.Orders());
  Shop.Reviews reviews;

  @BeforeEach
  void setUp() {
    reviews = new Shop.Reviews();
  }

  @Test
  void twoFormatsAtOneLine() {
    Shop.Prices.show(3);
  }

  @Test
  void betweenTwoLocks() {
    Shop.Visits.add();
  }

  @Test
  void lazily() {
    Shop.Lazy.forTest();
    Shop.Lazy.withLock();
  }

  @Test
  void serviceOfAnInitializer() {
    counter.sell();
  }

  @Test
  void declaredClass() throws Exception {
    new Shop.Signer().sign();
  }

  @ParameterizedTest
  @ValueSource(ints = 1)
  void serviceOfTheTest(int id) {
    new Shop.Catalog().title(id);
  }

  @TestFactory
  Stream<DynamicTest> staticParser() {
    return Stream.of(DynamicTest.dynamicTest("parses", Shop.Parser::parseDefault));
  }

  @Nested
  class Inner {
    @BeforeEach
    void initialize() {
      Shop.Lazy.forSetUp();
    }

    @Test
    void serviceOfTheSetUp() {
      reviews.post("good");
    }
  }
}

class FixturesTest {
  static final Shop.Parser REUSED = new Shop.Parser();
  static final ThreadLocal<Shop.Basket> BOUND = new ThreadLocal<>();
  final Shop.Basket basket = new Shop.Basket();

  static Stream<Shop.Basket> baskets() {
    return Stream.of(new Shop.Basket());
  }

  @BeforeEach
  void bind() {
    BOUND.set(basket);
  }

  @AfterEach
  void unbind() {
    assertSame(basket, BOUND.get());
  }

  @Test
  void ownInstanceAndSetUp() {
    assertEquals(1, BOUND.get().add());
  }

  @Test
  void staticFixture() {
    REUSED.parse();
  }

  @ParameterizedTest
  @MethodSource("baskets")
  void argument(Shop.Basket given) {
    given.add();
  }

  @Test
  void narrowScope() {
    assertEquals(1, new Shop.Wizard().next());
  }

  @Test
  void settings() {
    Shop.Settings.setSample(basket);
    Shop.Settings.strict(true);
    Shop.Settings.apply();
  }

  @Test
  void partsOfAService() {
    Shop.Till till = new Shop.Till(basket, new ArrayList<>());
    till.setDiscount(1);
    till.sell();
    basket.size();
    till.print();
  }
}

class OwnThreadsTest {
  @Test
  void races() throws InterruptedException {
    Shop.Basket basket = new Shop.Basket();
    Thread other = new Thread(basket::add);
    other.start();
    basket.add();
    other.join();
  }
}

class MemoryTest {
  @Test
  void waitsForACollection() {
    WeakReference<Object> reference = new WeakReference<>(new Object());
    while (!reference.refersTo(null)) {
      System.gc();
    }
  }

  @Test
  void runsOutOfMemory() {
    new Shop.Basket().add();
    if (Twin.isCurrent()) {
      throw new OutOfMemoryError();
    }
  }
}

class ThrowingTest {
  private static volatile boolean hasRunAsTwin;

  /** It calls no main code, and passes in the ordinary run. */
  private static void assertTwin(String expected) {
    String name = Thread.currentThread().getName();
    if (name.startsWith("twin ")) {
      hasRunAsTwin = true;
      assertEquals(expected, name);
    }
  }

  @Test
  void first() {
    assertTwin("twin 2");
  }

  @Test
  void second() {
    assertTwin("twin 1");
  }

  @AfterAll
  static void counts() {
    if (hasRunAsTwin) {
      fail("twice as many");
    }
  }
}

class BlockingTest {
  static void block(String twin) {
    if (Thread.currentThread().getName().equals(twin)) {
      new Semaphore(0).acquireUninterruptibly();
    }
  }

  @Test
  void first() {
    block("twin 1");
  }

  @Test
  void second() {
    Shop.Visits.add();
    block("twin 2");
  }
}

class FixedPortTest {
  static int port;
  ServerSocket server;

  @BeforeEach
  void listen() throws Exception {
    server = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    port = server.getLocalPort();
  }

  @AfterEach
  void close() throws Exception {
    server.close();
  }

  @Test
  void parses() {
    Shop.Parser.parseDefault();
  }
}

class OnceTest {
  @Test
  @NotTwinned
  void annotated() {
    Shop.Visits.add();
  }

  @Test
  void byPattern() {
    Shop.Visits.add();
  }

  @Test
  @ResourceLock("visits")
  void locked() {
    Shop.Visits.add();
  }
}

class MarkedTest {
  final Shop.Orders orders = new Shop.Orders();

  @Test
  @Twins
  void races() {
    orders.place();
  }

  @Test
  @Twins
  void asserts() {
    assertEquals("twin 1", Twin.nameOr("twin 1"));
  }

  @Test
  @Twins
  void passes() {
    assertEquals(1, new Shop.Basket().add());
  }

  @Test
  void unmarked() {
    Shop.Visits.add();
  }
}

class ExploredTest {
  final Shop.Seats seats = new Shop.Seats();

  @Twins
  @Explore
  void keepsItsTicket() {
    assertSame(seats.ticketFor("A1"), seats.ticketFor("A1"));
  }
}
