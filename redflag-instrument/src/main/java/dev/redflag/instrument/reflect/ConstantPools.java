package dev.redflag.instrument.reflect;

import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;

/**
 * Keeps method references readable for libraries such as TypeTools. They take the last method in
 * the constant pool of a reference's class for its target, and that is where the hooks are added.
 */
@NullMarked
public final class ConstantPools {
  private static final int COUNT_OFFSET = 8;
  private static final int POOL_OFFSET = 10;

  private ConstantPools() {}

  /**
   * Returns an instrumented class whose constant pool not only starts with the original one, but
   * also ends with it. No instruction uses the copy.
   */
  public static byte[] restoreEnd(byte[] original, byte[] instrumented) {
    ClassReader before = new ClassReader(original);
    ClassReader after = new ClassReader(instrumented);
    if (!before.getClassName().contains("$$Lambda")) {
      return instrumented;
    }
    return ByteBuffer.allocate(instrumented.length + before.header - POOL_OFFSET)
        .put(instrumented, 0, after.header)
        .put(original, POOL_OFFSET, before.header - POOL_OFFSET)
        .put(instrumented, after.header, instrumented.length - after.header)
        .putShort(COUNT_OFFSET, (short) (after.getItemCount() + before.getItemCount() - 1))
        .array();
  }
}
