import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import com.google.inject.Guice;
import com.google.inject.Scopes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.mockito.InjectMocks;
import org.mockito.Mock;
import org.mockito.Spy;
import org.mockito.junit.jupiter.MockitoExtension;

@ExtendWith(MockitoExtension.class)
class MockingTest {
  @Mock Shop.Stock stock;
  @InjectMocks Shop.Checkout checkout;

  @Test
  void eachTwinVerifiesItsOwnMock() {
    int left = Thread.currentThread().getName().hashCode();
    when(stock.left()).thenReturn(left);
    assertEquals(left, checkout.check());
    verify(stock).left();
  }
}

@ExtendWith(MockitoExtension.class)
class SpyingTest {
  @Spy Shop.Orders orders;
  @Spy Shop.Ledger ledger = new Shop.Ledger();
  @InjectMocks Shop.Clerk clerk;

  @Test
  void eachTwinStubsAndVerifiesItsOwnCalls() {
    String name = Thread.currentThread().getName();
    Shop.Catalog catalog = spy(new Shop.Catalog());
    doReturn(name).when(catalog).title(1);
    assertEquals(name, catalog.title(1));
    verify(catalog).title(1);
  }

  @Test
  void realMethodsRace() {
    spy(new Shop.Reviews()).post("good");
    orders.place();
    verify(orders).place();
  }

  @Test
  void oneSpyHasOneMonitor() {
    ledger.book();
  }

  @Test
  void injectedCopiesHaveTwoMonitors() {
    clerk.work();
    verify(ledger).book();
  }
}

class GuiceTest {
  @Test
  void singleton() {
    Guice.createInjector(binder -> binder.bind(Shop.Mailer.class).in(Scopes.SINGLETON))
        .getInstance(Shop.Mailer.class)
        .send();
  }

  @Test
  void unscoped() {
    assertEquals(1, Guice.createInjector().getInstance(Shop.Basket.class).add());
  }
}

@Isolated
class IsolatedTest {
  @Test
  void visits() {
    Shop.Visits.add();
  }
}
