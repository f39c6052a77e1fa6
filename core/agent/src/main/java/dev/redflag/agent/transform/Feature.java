package dev.redflag.agent.transform;

import dev.redflag.instrument.pipeline.ReceivedClass;
import java.security.ProtectionDomain;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Something that adds its own hooks to the classes outside the JDK. Hooks are off while it runs.
 */
@NullMarked
public interface Feature {
  /** A class that the JVM is about to define or redefine, with its binary name. */
  @SuppressWarnings("ArrayRecordComponent") // It is never compared.
  record Definition(
      ClassLoader loader,
      String className,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {}

  /** Completes the set-up, just before the first class can be offered. */
  default void start() {}

  /** Analyzes a class and requests hooks for it. */
  void requestHooks(Definition definition, ReceivedClass received);

  /** Reports a class that loads without this feature's hooks. */
  void reportFailure(String className, Throwable error);

  /** Returns true for one of a series of loaders that all define the same classes. */
  default boolean reloadsClasses(ClassLoader loader) {
    return false;
  }
}
