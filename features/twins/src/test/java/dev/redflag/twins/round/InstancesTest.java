package dev.redflag.twins.round;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class InstancesTest {
  private static final class Desk {}

  private final Instances instances = new Instances();

  private Object obtain(int twin, int site, Object object) {
    return instances
        .choose(twin, site, new Instances.Offer(object, new CompletableFuture<>()))
        .instance();
  }

  @Test
  void theNthObjectsOfOneSiteCorrespondAndTheEarlierOneIsUsed() {
    Desk first = new Desk();
    Desk second = new Desk();
    assertThat(obtain(1, 1, first)).isSameAs(first);
    assertThat(obtain(1, 1, second)).isSameAs(second);
    Desk replaced = new Desk();
    assertThat(obtain(0, 1, replaced)).isSameAs(first);
    assertThat(obtain(0, 1, new Desk())).isSameAs(second);
    assertThat(obtain(0, 2, replaced)).as("at any later site").isSameAs(first);
    assertThat(instances.replacedClasses()).containsExactly(Desk.class.getName());
    assertThat(instances.roots(List.of()).instances()).containsExactlyInAnyOrder(first, second);
  }

  @Test
  void anObjectThatTheProductSharesOrThatAnotherSiteCreatesIsNotReplaced() {
    Desk shared = new Desk();
    Desk elsewhere = new Desk();
    obtain(0, 1, shared);
    assertThat(obtain(1, 1, shared)).isSameAs(shared);
    assertThat(obtain(1, 2, elsewhere)).isSameAs(elsewhere);
    assertThat(instances.replacedClasses()).isEmpty();
  }

  @Test
  void eachTwinKeepsItsMockAndGetsItInPlaceOfTheOthers() {
    List<Desk> mocks = List.of(new Desk(), new Desk());
    for (int twin = 0; twin < 2; twin++) {
      instances.addInterceptor(twin, new Object());
      instances.addMock(twin, mocks.get(twin), new Object(), false);
      assertThat(obtain(twin, 1, mocks.get(twin))).isSameAs(mocks.get(twin));
    }
    assertThat(instances.ownMock(1, mocks.get(0))).isSameAs(mocks.get(1));
    assertThat(instances.ownMock(0, mocks.get(1))).isSameAs(mocks.get(0));
    instances.forgetPairs();
    assertThat(instances.ownMock(1, mocks.get(0))).as("with one fixture").isSameAs(mocks.get(0));
  }
}
