package dev.redflag.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ThrowablesTest {
  private final Exception root = new Exception("root");
  private final Exception outer = new Exception("outer", root);

  @Test
  void theChainLeadsFromTheExceptionToItsRoot() {
    assertThat(Throwables.chainOf(outer)).containsExactly(outer, root);
    assertThat(Throwables.rootOf(outer)).isSameAs(root);
    assertThat(Throwables.rootOf(root)).isSameAs(root);
  }

  @Test
  void aCycleOfCausesEnds() {
    root.initCause(outer);

    assertThat(Throwables.chainOf(outer)).startsWith(outer, root).containsOnly(outer, root);
  }
}
