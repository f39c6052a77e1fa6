import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.redflag.junit.NotTwinned;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

public class InitializersTest {
  static final AtomicInteger INSTANCES = new AtomicInteger();
  static final Phaser BOTH = new Phaser(2);

  final int number = INSTANCES.incrementAndGet();
  final Object guarded = Shop.Registry.withLock();
  final Object lazy = Shop.Registry.forJupiter();
  final Shop.Requests requests = new Shop.Requests();

  @Test
  void asks() {
    requests.ask(Twin.meeting(BOTH));
    assertEquals(Twin.isCurrent() ? 2 : 1, INSTANCES.get());
  }

  public static class OfJunit4 {
    final Object lazy = Shop.Registry.forJunit4();

    @org.junit.Test
    public void passes() {}
  }

  @NotTwinned
  static class Excluded {
    final Object lazy = Shop.Registry.forExcluded();

    @Test
    void passes() {}
  }
}
