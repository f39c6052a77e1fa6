import org.junit.Test;
import org.junit.runner.RunWith;
import org.mockito.*;

@RunWith(org.mockito.junit.MockitoJUnitRunner.class)
public class MockitoRunnerTest {
  @Mock Shop.Stock stock;
  @InjectMocks Shop.Checkout checkout;

  @Test
  public void first() {
    checkout.check();
    Mockito.verify(stock).left();
  }

  @Test
  public void second() {
    first();
  }
}
