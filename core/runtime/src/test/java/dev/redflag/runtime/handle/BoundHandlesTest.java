package dev.redflag.runtime.handle;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BoundHandlesTest {
  private static final Object HANDLE = new Object();

  private static final class Holder {
    int value;
  }

  private static HandleTarget field() {
    return HandleTargets.of(Holder.class.getDeclaredFields()[0], null, 0);
  }

  @Test
  void aFieldIsFoundByItsHandleClassAndOffset() {
    HandleTarget field = field();
    BoundHandles.keep(1, HANDLE, "one", 12, field);

    assertThat(BoundHandles.find(1, HANDLE, "another", 12)).isSameAs(field);
    assertThat(BoundHandles.find(1, new Object(), "one", 12)).isNull();
    assertThat(BoundHandles.find(1, HANDLE, new Object(), 12)).isNull();
    assertThat(BoundHandles.find(1, HANDLE, "one", 16)).isNull();
    assertThat(BoundHandles.find(1, HANDLE, null, 12)).isNull();
  }

  @Test
  void aSiteOfManyFieldsKeepsTheFirstOnes() {
    for (int offset = 0; offset < 100; offset++) {
      BoundHandles.keep(2, HANDLE, "one", offset, field());
    }

    assertThat(BoundHandles.find(2, HANDLE, "one", 1)).isNotNull();
    assertThat(BoundHandles.find(2, HANDLE, "one", 99)).isNull();
  }
}
