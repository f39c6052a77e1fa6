package dev.redflag.production.datacollider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.production.instrument.sampling.ObjectCalls;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class CollectionFailuresTest {

  private static List<String> callers(String... classes) {
    ObjectCalls.prepare();
    return CollectionFailures.callersIn(
        Arrays.stream(classes)
            .map(name -> new StackTraceElement(name, "m", null, 1))
            .toArray(StackTraceElement[]::new));
  }

  @Test
  void aFailureInsideACollectionOrAFormatNamesItsInnermostCallers() {
    assertThat(
            callers(
                "java.util.HashMap$HashIterator",
                "java.lang.String",
                "a.A",
                "a.A",
                "java.util.Optional",
                "a.B",
                "a.C",
                "a.D"))
        .containsExactly("a.A", "a.B", "a.C");
    assertThat(callers("jdk.internal.util.Preconditions", "java.util.ArrayList", "a.A"))
        .containsExactly("a.A");
    assertThat(callers("java.lang.Long", "java.text.SimpleDateFormat", "a.A"))
        .containsExactly("a.A");
  }

  @Test
  void otherFailuresNameNothing() {
    assertThat(callers("java.util.Optional", "a.A")).isEmpty();
    assertThat(callers("java.util.concurrent.ConcurrentHashMap", "a.A")).isEmpty();
    assertThat(callers("a.Callback", "java.util.ArrayList", "a.A")).isEmpty();
    assertThat(callers()).isEmpty();
  }
}
