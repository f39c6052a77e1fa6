package dev.redflag.production.instrument.escape;

import dev.redflag.production.runtime.escape.MarkCache;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Gives each barrier two slots in the {@link MarkCache}. That happens after weaving, so that cached
 * classes from different runs do not compete for slots. Only speed depends on it.
 */
@NullMarked
public final class MarkSlots {
  /** The slot of all barriers until they get their own: a number that programs rarely use. */
  static final int SHARED = 0x7a5c;

  private static final int PATTERN = (Opcodes.SIPUSH << 24) | (SHARED << 8) | Opcodes.INVOKESTATIC;
  private static final AtomicInteger NEXT = new AtomicInteger();

  private MarkSlots() {}

  /** Returns the number of barriers in woven code. */
  static int count(InsnList code) {
    int barriers = 0;
    for (AbstractInsnNode insn : code) {
      if (insn instanceof IntInsnNode slot
          && slot.operand == SHARED
          && insn.getNext() instanceof MethodInsnNode call
          && call.owner.equals(EscapeHooks.OWNER)) {
        barriers++;
      }
    }
    return barriers;
  }

  /** Returns the class file with new slots, or unchanged if any other bytes look like a barrier. */
  public static byte[] assign(EscapeWeaver.Woven woven) {
    if (woven.barriers() == 0) {
      return woven.bytes();
    }
    byte[] bytes = woven.bytes().clone();
    int found = 0;
    int window = 0;
    for (int i = 0; i < bytes.length; i++) {
      window = (window << 8) | (bytes[i] & 0xff);
      if (window == PATTERN) {
        int slot = NEXT.getAndAdd(2) & (MarkCache.SLOTS - 1);
        bytes[i - 2] = (byte) (slot >> 8);
        bytes[i - 1] = (byte) slot;
        found++;
      }
    }
    return found == woven.barriers() ? bytes : woven.bytes();
  }
}
