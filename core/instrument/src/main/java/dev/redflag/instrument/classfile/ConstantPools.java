package dev.redflag.instrument.classfile;

import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;

/** Works on the constant pool of a class, which is much faster than decoding its code. */
@NullMarked
public final class ConstantPools {
  private static final int COUNT_OFFSET = 8;
  private static final int POOL_OFFSET = 10;

  private ConstantPools() {}

  /**
   * Returns true if an ASCII text is a whole constant. It loads no class, so it may see the JDK
   * load.
   */
  public static boolean hasText(byte[] bytes, String text) {
    int count = bytes.length < POOL_OFFSET ? 0 : unsigned(bytes, COUNT_OFFSET);
    int at = POOL_OFFSET;
    for (int i = 1; i < count && at + 2 < bytes.length; i++) {
      switch (bytes[at]) {
        case 1 -> { // Utf8
          int length = unsigned(bytes, at + 1);
          at += 3;
          if (length == text.length() && isAt(bytes, at, text)) {
            return true;
          }
          at += length;
        }
        case 5, 6 -> { // Long, Double: of two entries
          at += 9;
          i++;
        }
        case 7, 8, 16, 19, 20 -> at += 3;
        case 15 -> at += 4;
        default -> at += 5;
      }
    }
    return false;
  }

  private static boolean isAt(byte[] bytes, int at, String text) {
    for (int i = 0; i < text.length(); i++) {
      if (at + i >= bytes.length || bytes[at + i] != text.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  private static int unsigned(byte[] bytes, int at) {
    return ((bytes[at] & 0xff) << 8) | (bytes[at + 1] & 0xff);
  }

  /**
   * Returns an instrumented class whose constant pool not only starts with the original one, but
   * also ends with it. No instruction uses the copy. Libraries such as TypeTools take the last
   * method in the pool of a method reference's class for its target, and that is where the hooks
   * are added.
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
