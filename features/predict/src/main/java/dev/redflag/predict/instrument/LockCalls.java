package dev.redflag.predict.instrument;

import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.runtime.site.Sites;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Announces the calls that take a {@code java.util.concurrent} lock, which have no site otherwise.
 */
@NullMarked
final class LockCalls {
  private static final Map<String, String> BLOCKING =
      Map.of(
          "lock", "()V",
          "lockInterruptibly", "()V",
          "readLock", "()J",
          "writeLock", "()J",
          "readLockInterruptibly", "()J",
          "writeLockInterruptibly", "()J");
  private static final Set<String> TRYING = Set.of("tryLock", "tryReadLock", "tryWriteLock");

  private LockCalls() {}

  /** Returns whether a call may take a lock, or take it again after waiting on a condition. */
  static boolean takesLock(MethodInsnNode call) {
    return call.getOpcode() != Opcodes.INVOKESTATIC
        && (call.desc.equals(BLOCKING.get(call.name))
            || TRYING.contains(call.name)
            || (call.owner.equals("java/util/concurrent/locks/Condition")
                && call.name.startsWith("await")));
  }

  static void weave(MethodCode code) {
    for (int i = 0; i < code.original.length; i++) {
      if (code.original[i] instanceof MethodInsnNode call && takesLock(call)) {
        code.before(
            call,
            code.number(Sites.register(ScheduleCalls.site(code, i, null))),
            Instructions.push(TRYING.contains(call.name) ? 1 : 0),
            ScheduleCalls.hook("lockCall", "(IZ)V"));
        code.after(call, ScheduleCalls.hook("lockReturned", "()V"));
      }
    }
  }

  /** Returns whether a thread may have entered a critical section after an instruction. */
  static boolean startsSection(AbstractInsnNode insn) {
    return insn.getOpcode() == Opcodes.MONITORENTER
        || (insn instanceof MethodInsnNode call && takesLock(call));
  }
}
