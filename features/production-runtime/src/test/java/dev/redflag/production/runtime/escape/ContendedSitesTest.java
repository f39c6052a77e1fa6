package dev.redflag.production.runtime.escape;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ContendedSitesTest {
  private final ContendedSites heat = new ContendedSites(2);

  @Test
  void aSiteIsHotIfThreadsTakeTurnsOnOneObject() {
    for (int i = 0; i <= ContendedSites.HOT_SWITCHES; i++) {
      assertThat(heat.isHot(0)).isFalse();
      heat.record(0, 42, 1 + i % 2);
      heat.record(0, 1_000 + i, 1 + i % 2); // Other objects in between do not hide the turns.
    }
    assertThat(heat.isHot(0)).isTrue();
    assertThat(heat.isWatched(0)).isFalse();
  }

  @Test
  void aSiteIsNotHotIfEachThreadHasItsOwnObject() {
    for (int i = 0; i < 1_000; i++) {
      heat.record(0, 42 + i % 2, 1 + i % 2);
    }
    assertThat(heat.isHot(0)).isFalse();
  }

  @Test
  void sitesAreCountedSeparately() {
    for (int i = 0; i < 1_000; i++) {
      heat.record(i % 2, 42, 1 + i % 2);
    }
    assertThat(heat.isHot(0)).isFalse();
    assertThat(heat.isHot(1)).isFalse();
  }

  @Test
  void aSiteOfOneThreadIsGivenUp() {
    int executions = 0;
    while (heat.isWatched(0)) {
      heat.record(0, 42, 1);
      executions++;
    }
    assertThat(executions).isEqualTo(ContendedSites.MAX_EXECUTIONS);
    assertThat(heat.isHot(0)).isFalse();
  }
}
