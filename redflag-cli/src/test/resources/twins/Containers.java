import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import com.google.inject.Guice;
import com.google.inject.Scopes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.mockito.InjectMocks;
import org.mockito.Mock;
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
