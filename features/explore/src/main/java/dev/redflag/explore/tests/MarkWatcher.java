package dev.redflag.explore.tests;

import dev.redflag.instrument.classfile.ConstantPools;
import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import org.jspecify.annotations.Nullable;

/**
 * Notices the first class that mentions {@code @Explore}. Until then no test can be marked, so no
 * test needs to be examined by reflection. It changes no class.
 */
public final class MarkWatcher implements ClassFileTransformer {
  private static final String MARK = "Ldev/redflag/junit/Explore;";

  private volatile boolean seen;

  public MarkWatcher() {
    ConstantPools.hasText(new byte[0], MARK); // Loads that class before the transformer needs it.
  }

  /** Returns true if a class with the annotation may have been loaded. */
  boolean hasSeenMark() {
    return seen;
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    if (!seen && loader != null && ConstantPools.hasText(bytes, MARK)) {
      seen = true;
    }
    return null;
  }
}
