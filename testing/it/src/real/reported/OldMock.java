import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.function.IntSupplier;

/** Uses Mockito 1, whose classes are compiled for Java 5 and have other fields than today's. */
public class OldMock {
  public static void main(String[] arguments) throws InterruptedException {
    IntSupplier supplier = mock(IntSupplier.class);
    when(supplier.getAsInt()).thenReturn(1);
    Together.run(supplier::getAsInt, supplier::getAsInt);
  }
}
