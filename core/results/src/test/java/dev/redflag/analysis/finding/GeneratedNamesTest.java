package dev.redflag.analysis.finding;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GeneratedNamesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "a.Cart_Subclass",
        "a.Cart_Subclass$$function$$3",
        "a.Cart_Subclass$0",
        "a.Cart_ClientProxy",
        "a.Cart_ProducerMethod_clock_8f2a_ClientProxy",
        "a.Cart$quarkusrestinvoker$add_5f1c09",
        "a.Cart$$SpringCGLIB$$0",
        "a.Cart$$SpringCGLIB$$FastClass$$1",
        "a.Cart$$EnhancerBySpringCGLIB$$1a2b$$FastClassBySpringCGLIB$$3c",
        "a.Cart$$EnhancerByGuice$$7781",
        "a.Cart$HibernateProxy",
        "a.Cart$HibernateProxy$Zk3",
        "a.Cart$ByteBuddy$x1$auxiliary$y2",
        "a.Cart$MockitoMock$Ab",
        "a.Cart$Proxy$_$$_WeldClientProxy",
        "a.Cart_$$_jvst2f_0",
        "a.$Cart$Definition$Intercepted"
      })
  void aGeneratedClassStandsForTheUsers(String name) {
    assertThat(GeneratedNames.isGenerated(name)).isTrue();
    assertThat(GeneratedNames.userClass(name)).isEqualTo("a.Cart");
    assertThat(GeneratedNames.inText("holding " + name + "@1f, at " + name + ".add(Cart.java:3)."))
        .isEqualTo("holding a.Cart@1f, at a.Cart.add(Cart.java:3).");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a.Cart",
        "a.Cart$1",
        "a.Cart$Proxy",
        "a.Cart$Definition",
        "a.Cart_Bean",
        "a.CartSubclass",
        "a._Subclass",
        "a.Cart$$anonfun$add$1"
      })
  void anyOtherClassKeepsItsName(String name) {
    assertThat(GeneratedNames.isGenerated(name)).isFalse();
    assertThat(GeneratedNames.inText(name + ".add")).isEqualTo(name + ".add");
  }

  @Test
  void aJdkProxyStandsForItsFirstInterface() {
    Class<?>[] interfaces = {Runnable.class, AutoCloseable.class};
    Class<?> proxy =
        Proxy.newProxyInstance(getClass().getClassLoader(), interfaces, (p, m, a) -> null)
            .getClass();
    assertThat(GeneratedNames.isGenerated(proxy.getName())).isTrue();
    assertThat(GeneratedNames.userClass(proxy)).isEqualTo("java.lang.Runnable");
  }
}
