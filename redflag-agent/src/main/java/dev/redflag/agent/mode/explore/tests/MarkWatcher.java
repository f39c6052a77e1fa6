package dev.redflag.agent.mode.explore.tests;

import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Notices the first class that mentions {@code @Explore}. Until then no test can be marked, so no
 * test needs to be examined by reflection. It changes no class.
 */
public final class MarkWatcher implements ClassFileTransformer {
  private static final String MARK = "Ldev/redflag/junit/Explore;";

  /** By the last byte of a window, how far Horspool's search may advance. */
  private final int[] shifts = new int[256];

  private volatile boolean seen;

  public MarkWatcher() {
    Arrays.fill(shifts, MARK.length());
    for (int i = 0; i < MARK.length() - 1; i++) {
      shifts[MARK.charAt(i)] = MARK.length() - 1 - i;
    }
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
    if (!seen && loader != null && containsMark(bytes)) {
      seen = true;
    }
    return null;
  }

  private boolean containsMark(byte[] bytes) {
    int last = MARK.length() - 1;
    for (int end = last; end < bytes.length; end += shifts[bytes[end] & 0xFF]) {
      int matched = 0;
      while (matched <= last && bytes[end - matched] == MARK.charAt(last - matched)) {
        matched++;
      }
      if (matched > last) {
        return true;
      }
    }
    return false;
  }
}
