package dev.redflag.production.runtime.sampling;

import jdk.internal.vm.annotation.Stable;
import org.jspecify.annotations.NullMarked;

/** The sites whose hooks do nothing. Code that is optimized afterwards does not contain them. */
@NullMarked
public final class RetiredSites {

  /**
   * The number of sites that can have hooks in the life of a JVM. An array of as many bytes still
   * fits one heap region.
   */
  public static final int MAX_SITES = (1 << 20) - 64;

  /**
   * The optimizing compiler treats an entry that is set as a constant. Clearing it again therefore
   * affects only the code that is not optimized yet.
   */
  @Stable
  @SuppressWarnings("MutablePublicArray") // An accessor would cost the interpreter a second call.
  public static final boolean[] RETIRED = new boolean[MAX_SITES];

  private RetiredSites() {}
}
