package dev.redflag.deep.agent;

import dev.redflag.repeat.launch.JvmArguments;
import java.lang.ref.SoftReference;

/**
 * Notices that the heap has run out since the probe was created, even if the program caught the
 * error. The JVM clears every soft reference before it throws an {@link OutOfMemoryError}.
 * Otherwise, by default, a reference lasts one second for each free megabyte.
 */
final class HeapProbe {
  private static final boolean IS_RELIABLE =
      JvmArguments.all().stream().noneMatch(option -> option.contains("SoftRefLRUPolicyMSPerMB"));

  private final SoftReference<Object> reference = new SoftReference<>(new Object());

  boolean hasRunOut() {
    return IS_RELIABLE && reference.get() == null;
  }
}
