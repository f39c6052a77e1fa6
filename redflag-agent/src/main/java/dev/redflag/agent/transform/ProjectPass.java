package dev.redflag.agent.transform;

import java.security.ProtectionDomain;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A step that follows the instrumentation of each class that is not a dependency's. */
@NullMarked
public interface ProjectPass {
  /**
   * Returns the class to load, or null for the original one.
   *
   * @param woven the class as it is instrumented so far, or null if it is unchanged
   */
  byte @Nullable [] apply(
      ClassLoader loader,
      String name,
      @Nullable Class<?> redefined,
      ProtectionDomain domain,
      byte[] original,
      byte @Nullable [] woven);
}
