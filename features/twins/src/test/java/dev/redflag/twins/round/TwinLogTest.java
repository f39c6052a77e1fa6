package dev.redflag.twins.round;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.agent.tests.TestObserver;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TwinLogTest {
  private static final class Stencil {}

  private static final class Cursor {}

  private final TwinLog log = new TwinLog(true, false, () -> TestObserver.NONE);

  @Test
  void onlyAnAssertionThatFailedInOverlappingTwinsIsNamed() {
    for (String test : new String[] {"T#asserts", "T#throws", "T#blocks"}) {
      log.addTwinned(test, false, Set.of());
    }
    log.addEndedEarly("T#arranges");
    log.addNotTwinned("T#once", "it is excluded");
    log.addUnfinished("T#asserts", new AssertionError());
    log.addUnfinished("T#throws", new IllegalStateException());
    log.addUnfinished("T#blocks", new TwinFailures.Stopped("twin 1 is blocked", null));
    log.addUnfinished("T#arranges", new AssertionError());
    log.addUnfinished("T#once", new AssertionError());
    assertThat(log.summary().failedAssertions()).containsExactly("T#asserts", "T#arranges");
    assertThat(log.summary()).matches(twins -> twins.tests() == 5 && twins.twinned() == 3);
  }

  @Test
  void aClassThatIsCreatedPerCallIsNeverSuggested() {
    log.addTwinned("T#fills", false, Set.of(Stencil.class, Cursor.class, Thread.State.class));
    log.addPerCallClass(Cursor.class.getName());
    assertThat(log.summary().unshared()).containsExactly(Stencil.class.getName());
  }
}
