package dev.redflag.instrument.config;

import java.security.ProtectionDomain;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The classes that are not the project's own. */
@NullMarked
public interface Dependencies {
  /** Returns true if a class that is being defined is one of them. */
  boolean contains(
      String className, @Nullable ProtectionDomain domain, @Nullable ClassLoader loader);
}
