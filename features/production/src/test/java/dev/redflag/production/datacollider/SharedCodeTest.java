package dev.redflag.production.datacollider;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SharedCodeTest {
  private final SharedCode shared = new SharedCode();

  private void add(Thread thread, String... classes) {
    StackTraceElement[] stack = new StackTraceElement[classes.length];
    for (int i = 0; i < stack.length; i++) {
      stack[i] = new StackTraceElement(classes[i], "run", null, 1);
    }
    shared.add(thread, stack, name -> name.startsWith("a."));
  }

  @Test
  void onlyTheInnermostFramesAreHot() {
    add(new Thread(() -> {}), "java.lang.String", "a.Parser", "a.Parser", "a.Server");
    assertThat(shared.isHot("a.Parser")).isTrue();
    assertThat(shared.isHot("a.Server")).isFalse();
  }

  @Test
  void aCheckedClassIsSharedOnceASecondThreadRunsIt() {
    Thread one = new Thread(() -> {});
    add(one, "a.Cache", "a.Writer", "java.lang.Thread");
    add(one, "a.Cache", "a.Writer", "java.lang.Thread");
    assertThat(shared.classes()).isEmpty();

    add(new Thread(() -> {}), "a.Cache", "a.Reader", "java.lang.Thread");
    assertThat(shared.classes()).containsExactly("a.Cache");
  }
}
