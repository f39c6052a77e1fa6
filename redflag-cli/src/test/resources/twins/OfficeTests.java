import static org.junit.jupiter.api.Assertions.*;
import static org.mockito.Mockito.*;

import java.util.*;
import java.util.concurrent.*;
import java.util.stream.*;
import org.junit.jupiter.api.*;
import org.mockito.*;

class PurposesTest {
  static final Phaser BOTH = new Phaser(2);
  final Office.Accounts accounts = new Office.Accounts();

  @Test
  void businessVerbs() {
    accounts.resetPassword("ann");
    new Office.Invoice().setDueDate(1);
  }

  @Test
  void callbacks() {
    accounts.readRates();
    accounts.sweep();
    assertDoesNotThrow(accounts::init);
  }

  @Test
  void narrowScope() {
    new Office.Guide(new Shop.Wizard()).next();
  }

  @Test
  void removedBeforeTheEnd() {
    accounts.visit(Twin.meeting(BOTH));
  }

  @Test
  void resetByEachCall() {
    accounts.export();
  }

  @Test
  void registry() {
    Office.Functions.register("sha");
    Office.Functions.hash();
  }

  @Test
  void suppliedList() {
    new Office.Spool(Stream.of("a").collect(Collectors.toList())).add();
  }
}

class BackgroundThreadTest {
  static final Semaphore STOP = new Semaphore(0);

  @BeforeAll
  static void ring() {
    Thread bell = Office.Bell.ring(STOP);
    while (Stream.of(bell.getStackTrace())
        .noneMatch(frame -> frame.getClassName().contains("Semaphore"))) {
      Thread.yield();
    }
  }

  @BeforeEach
  void wire() {
    Office.Bell.wire();
  }

  @Test
  void rings() {}

  @AfterAll
  static void stop() {
    STOP.release();
  }
}

class ClassMockTest {
  static MockedStatic<Office.Post> post;

  @BeforeAll
  static void open() {
    post = mockStatic(Office.Post.class);
  }

  @AfterAll
  static void close() {
    post.close();
  }

  @Test
  void sends() {
    Office.Post.send();
  }
}

class FieldMockTest {
  final MockedConstruction<Office.Post> posts = mockConstruction(Office.Post.class);

  @AfterEach
  void close() {
    posts.close();
  }

  @Test
  void delivers() {
    new Office.Post().deliver();
  }
}

class LazyMockTest {
  static MockedStatic<Office.Post> post;

  @BeforeEach
  void open() {
    post = post == null ? mockStatic(Office.Post.class) : post;
    Office.Post.send();
  }

  @AfterAll
  static void close() {
    post.close();
  }

  @RepeatedTest(2)
  void sends() {
    Office.Post.send();
  }
}

/** Like those of an application context, its mocks exist once and are reset after each test. */
class CommonMockTest {
  static final Shop.Stock STOCK = mock(Shop.Stock.class);
  static final Office.Post POST = spy(new Office.Post());

  @AfterEach
  void forget() {
    reset(STOCK, POST);
  }

  @RepeatedTest(2)
  void stubsAndVerifies() {
    int left = Thread.currentThread().getName().hashCode();
    when(STOCK.left()).thenReturn(left);
    doNothing().when(POST).deliver();
    POST.deliver();
    assertEquals(left, STOCK.left());
    verify(STOCK).left();
  }
}

class CheckThenActTest {
  static final Map<String, String> OF_TESTS = new ConcurrentHashMap<>();
  final Office.Rooms rooms = new Office.Rooms();

  @Test
  void claims() {
    rooms.claim();
  }

  @Test
  void counts() {
    rooms.draw();
    Office.Rooms.open();
    rooms.drawWithLock();
    rooms.clean();
  }

  @Test
  void fills() {
    Office.Rooms.fill(OF_TESTS);
  }
}

class HalfSetUpTest {
  static final Semaphore PORT = new Semaphore(1);
  final Office.Post post = spy(new Office.Post());

  @BeforeEach
  void open() {
    assertTrue(PORT.tryAcquire());
    doNothing().when(post).deliver();
  }

  @AfterEach
  void close() {
    post.deliver();
  }

  @Test
  void delivers() {
    post.deliver();
  }
}

class SwappedMockTest {
  static final Office.Post REAL = Office.Post.standard;

  @RepeatedTest(2)
  void restoresInTheTestMethod() {
    Office.Post saved = Office.Post.replace(mock(Office.Post.class));
    Office.Post.standard.deliver();
    Office.Post.replace(saved);
  }

  @Nested
  class InTheTearDown {
    @BeforeEach
    void swap() {
      Office.Post.standard = mock(Office.Post.class);
    }

    @AfterEach
    void restore() {
      Office.Post.standard.deliver();
      Office.Post.standard = REAL;
    }

    @Test
    void delivers() {
      Office.Post.standard.deliver();
    }

    @BeforeAll
    @AfterAll
    static void hasTheRealObject() {
      assertSame(REAL, Office.Post.standard);
    }
  }
}

class InheritingTest extends OnceTest {}

class MeterTest {
  @Test
  void marks() {
    new Office.Meter().mark();
  }
}

class UncheckedTest {
  static final java.util.Set<String> ROWS = ConcurrentHashMap.newKeySet();

  @Test
  void arranges() {
    if (!ROWS.add("guest")) {
      throw new IllegalStateException("duplicate key");
    }
    new Office.Meter().mark();
  }

  @Test
  void overbooks() {
    new Office.Meter().mark();
    assertTrue(ROWS.add("locker"));
  }

  @Test
  void setsAndCounts() {
    Office.Tickets tickets = new Office.Tickets();
    tickets.setNext(5);
    tickets.next();
  }
}
