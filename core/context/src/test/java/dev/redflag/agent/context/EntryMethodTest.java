package dev.redflag.agent.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class EntryMethodTest {
  private static final class Main {
    static String order() {
      Supplier<String> lambda = () -> save();
      return lambda.get();
    }

    static String save() {
      return entry();
    }

    static String trace() {
      return Library.proceed();
    }

    static String checkOut() {
      return proceed();
    }

    static String proceed() {
      return save();
    }
  }

  private static final class Library {
    static String proceed() {
      return Main.order();
    }
  }

  private static String entry() {
    return EntryMethod.ofCurrentThread(
            (type, method) -> type == Main.class ? method : null,
            frame -> frame.getDeclaringClass() == EntryMethodTest.class)
        .name();
  }

  @Test
  void theOutermostMethodOfMainCodeCounts() {
    assertThat(Main.order()).isEqualTo("order");
    assertThat(Main.checkOut()).isEqualTo("checkOut");
  }

  @Test
  void anAspectIsNoEntry() {
    assertThat(Main.trace()).isEqualTo("order");
  }
}
