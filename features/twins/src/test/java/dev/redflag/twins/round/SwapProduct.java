package dev.redflag.twins.round;

import java.lang.reflect.Field;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.ServiceLoader;

/** The main code of {@link SwapSamples}. */
final class SwapProduct {
  interface Mailer {
    void send();
  }

  interface Configurable {
    void setMailer(Mailer mailer);
  }

  record Retrying(Mailer inner) implements Mailer {
    @Override
    public void send() {
      inner.send();
    }
  }

  interface PlugIn {
    Builder create();

    Builder current();

    Builder getOrCreate();

    FluentBuilder newBuilder();
  }

  interface FluentBuilder {
    FluentBuilder named(String name);

    FluentBuilder setMailer(Mailer mailer);
  }

  static final class Builder {
    Mailer mailer;

    Builder mailer(Mailer value) {
      mailer = value;
      return this;
    }
  }

  static PlugIn plugIn;

  static Builder builder() {
    for (PlugIn found : ServiceLoader.load(PlugIn.class)) {
      return found.create();
    }
    return new Builder();
  }

  record Settings(Class<?> kind, Duration timeout, Builder parts) {}

  static Settings settings() {
    return new Settings(Mailer.class, Duration.ZERO, new Builder());
  }

  static Builder currentBuilder() {
    return plugIn == null ? new Builder() : plugIn.current();
  }

  static Builder deepBuilder() {
    return middleBuilder();
  }

  private static Builder middleBuilder() {
    return newBuilder();
  }

  private static Builder newBuilder() {
    return new Builder();
  }

  static final Mailer REAL = () -> {};
  static final SwapProduct INSTANCE = new SwapProduct(REAL);
  static final Map<String, Object> SERVICES = new HashMap<>();
  static final ThreadLocal<Mailer> CURRENT = new ThreadLocal<>();
  static Mailer standard = REAL;

  Mailer mailer;

  SwapProduct(Mailer mailer) {
    this.mailer = mailer;
  }

  static SwapProduct getInstance() {
    return INSTANCE;
  }

  static SwapProduct create() {
    return new SwapProduct(REAL);
  }

  static synchronized Mailer exchange(Mailer next) {
    Mailer previous = standard;
    standard = next;
    return previous;
  }

  static AutoCloseable override(Mailer next) {
    Mailer previous = exchange(next);
    return () -> exchange(previous);
  }

  static void provide(Object service) {
    SERVICES.put("mailer", service);
  }

  static void inject(Object target, String name, Object value) throws ReflectiveOperationException {
    Field field = target.getClass().getDeclaredField(name);
    field.set(target, value);
  }

  static void retry(Runnable action) {
    action.run();
  }

  void setMailer(Mailer next) {
    mailer = next;
  }

  void order() {
    SERVICES.put("last", mailer);
    mailer.send();
  }

  void orderWith(Mailer other) {
    other.send();
  }
}
