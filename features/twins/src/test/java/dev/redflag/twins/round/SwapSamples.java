package dev.redflag.twins.round;

import dev.redflag.twins.round.SwapProduct.Configurable;
import dev.redflag.twins.round.SwapProduct.Mailer;
import dev.redflag.twins.round.SwapProduct.Retrying;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Proxy;
import java.util.Optional;

/** Test methods that {@link SwappedDoublesTest} analyzes. They never run. */
final class SwapSamples {
  @Retention(RetentionPolicy.RUNTIME)
  @interface Mock {}

  @Retention(RetentionPolicy.RUNTIME)
  @interface BeforeEach {}

  @Retention(RetentionPolicy.RUNTIME)
  @interface BeforeAll {}

  static final class Silent implements Mailer {
    @Override
    public void send() {}
  }

  static final class InSetUp {
    @BeforeEach
    void swap() {
      SwapProduct.standard = new Silent();
    }

    void orders() {}
  }

  static final class ForAllTests {
    @BeforeAll
    static void swap() {
      SwapProduct.standard = new Silent();
    }

    void orders() {}
  }

  @Retention(RetentionPolicy.RUNTIME)
  @interface AfterEach {}

  static final class Nested {
    Mailer saved;

    @BeforeEach
    void swap() {
      saved = SwapProduct.standard;
      SwapProduct.standard = new Silent();
    }

    @AfterEach
    void restore() {
      SwapProduct.standard = saved;
    }

    void orders() {}

    void swapsAgain() {
      saved = SwapProduct.standard;
      SwapProduct.standard = new Silent();
    }
  }

  static Mailer current;

  @Mock Mailer mock;
  SwapProduct bean;
  Configurable configurable;
  SwapProduct fixture;

  @BeforeEach
  void createFixture() {
    fixture = new SwapProduct(mock);
  }

  private static Mailer newMock() {
    return (Mailer) Proxy.newProxyInstance(null, new Class<?>[] {Mailer.class}, null);
  }

  private static void install(Mailer mailer) {
    SwapProduct.INSTANCE.setMailer(mailer);
  }

  void staticStore() {
    SwapProduct.standard = mock;
  }

  void savedAndRestored() {
    Mailer saved = SwapProduct.standard;
    SwapProduct.standard = mock;
    bean.order();
    SwapProduct.standard = saved;
  }

  void exchangedAndKept() {
    Mailer saved = SwapProduct.exchange(mock);
    bean.orderWith(saved);
  }

  void restoredByClosing() throws Exception {
    AutoCloseable scope = SwapProduct.override(mock);
    bean.order();
    scope.close();
  }

  void swappedTwice() {
    bean.setMailer(mock);
    bean.setMailer(new Silent());
  }

  void resetToNull() {
    SwapProduct.standard = mock;
    SwapProduct.standard = null;
  }

  void keepsAnotherResult() {
    SwapProduct.Builder kept = SwapProduct.currentBuilder().mailer(mock);
    kept.mailer.send();
  }

  void restoredByHelper() {
    install(mock);
    bean.order();
    install(SwapProduct.REAL);
  }

  void instanceStore() {
    SwapProduct.INSTANCE.mailer = newMock();
  }

  void setter() {
    SwapProduct.INSTANCE.setMailer(mock);
  }

  void setterOfBean() {
    bean.setMailer(mock);
  }

  void setterOfSingleton() {
    SwapProduct.getInstance().setMailer(mock);
  }

  void exchange() {
    SwapProduct.exchange(mock);
  }

  void reflection() throws ReflectiveOperationException {
    SwapProduct.class.getDeclaredField("mailer").set(bean, mock);
  }

  void staticReflection() throws ReflectiveOperationException {
    SwapProduct.class.getDeclaredField("standard").set(null, mock);
  }

  void reflectiveHelper() throws ReflectiveOperationException {
    SwapProduct.inject(bean, "mailer", mock);
  }

  void helperOfTest() {
    install(mock);
  }

  void inLambda() {
    Mailer own = newMock();
    SwapProduct.retry(() -> bean.setMailer(own));
  }

  void lambdaAsFake() {
    bean.setMailer(() -> {});
  }

  void handWrittenFake() {
    bean.setMailer(new Silent());
  }

  void wrapped() {
    bean.setMailer(new Retrying(mock));
  }

  void locator() {
    SwapProduct.provide(mock);
  }

  void throughInterface() {
    configurable.setMailer(mock);
  }

  void restoredInOwnObject() {
    fixture.setMailer(mock);
    fixture.order();
    fixture.setMailer(SwapProduct.REAL);
  }

  void methodReference() {
    Optional.ofNullable(newMock()).ifPresent(bean::setMailer);
  }

  void delegateOfTest() {
    current = mock;
    bean.order();
    current = SwapProduct.REAL;
  }

  void fakeInTheSameFile() {
    bean.setMailer(new QuietMailer());
  }

  void setterOfObjectAroundBean() {
    new SwapProduct(SwapProduct.standard).setMailer(mock);
  }

  void constructorArgument() {
    new SwapProduct(mock).order();
  }

  void setterOfOwnObject() {
    SwapProduct own = new SwapProduct(SwapProduct.REAL);
    own.setMailer(mock);
    own.order();
  }

  void setterOfFixture() {
    fixture.setMailer(mock);
    fixture.order();
  }

  void setterOfBuiltObject() {
    SwapProduct.create().setMailer(mock);
  }

  void builderOfPlugIn() {
    SwapProduct.builder().mailer(new Silent());
  }

  void partOfObjectWithConstants() {
    SwapProduct.settings().parts().mailer(mock);
  }

  void fluentInterface() {
    SwapProduct.plugIn.newBuilder().named("a").setMailer(mock);
  }

  void builderOfNestedFactories() {
    SwapProduct.deepBuilder().mailer(mock);
  }

  void builderThatMayBeShared() {
    SwapProduct.currentBuilder().mailer(mock);
  }

  void builderThatMayBeCached() {
    SwapProduct.plugIn.getOrCreate().mailer(mock);
  }

  void plainArgument() {
    bean.orderWith(mock);
  }

  void newRealObject() {
    SwapProduct.INSTANCE.setMailer(new Retrying(SwapProduct.REAL));
  }

  void realObject() {
    bean.setMailer(SwapProduct.REAL);
  }

  void callback() {
    SwapProduct.retry(() -> bean.order());
  }

  void threadLocal() {
    SwapProduct.CURRENT.set(mock);
  }
}

final class QuietMailer implements Mailer {
  @Override
  public void send() {}
}
