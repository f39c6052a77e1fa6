package dev.redflag.production.reweave;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.instrument.Instrumentation;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReweaverTest {
  private final List<String> calls = new ArrayList<>();

  /** Returns an object whose methods return null, as the list of classes is in an exiting JVM. */
  private <T> T withoutAnswers(Class<T> type) {
    return type.cast(
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              calls.add(method.getName());
              return method.getReturnType() == boolean.class ? Boolean.TRUE : null;
            }));
  }

  @Test
  void detachesQuietlyWhileTheJvmExits() {
    Reweaver reweaver =
        Reweaver.begin(withoutAnswers(Instrumentation.class), withoutAnswers(SiteSelector.class));

    reweaver.detach();

    assertThat(calls).endsWith("getAllLoadedClasses", "removeTransformer");
  }
}
