package dev.redflag.instrument.jdk;

import dev.redflag.happensbefore.ArrayEffect;
import dev.redflag.happensbefore.ArrayEffect.Kind;
import dev.redflag.happensbefore.ArrayEffect.Range;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import dev.redflag.runtime.jdk.arrays.LockedArrays;
import dev.redflag.runtime.jdk.arrays.RangeForm;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Weaves what a method does to an array of the program while it holds its lock: behind the place
 * where it takes the lock, and before each return that it gives it back for. The lock is that of a
 * synchronized method, or of the method's synchronized blocks.
 *
 * <p>The method's arguments are still in their variables where it takes its lock. At its end they
 * need not be, but for the array: methods count on in the variables that held the others.
 */
final class LockedArrayPoints {
  /** Variables past the method's own that {@link MonitorPoints} needs at the same places. */
  private static final int SPARE = 8;

  private final MethodNode method;
  private final ArrayEffect effect;
  private final Type[] types;
  private final boolean isSynchronized;
  private boolean woven;

  private LockedArrayPoints(MethodNode method, ArrayEffect effect) {
    this.method = method;
    this.effect = effect;
    types = Type.getArgumentTypes(method.desc);
    isSynchronized = (method.access & Opcodes.ACC_SYNCHRONIZED) != 0;
  }

  /**
   * Weaves a method that was read whole.
   *
   * @return whether anything was woven: not where it has no lock in this JDK
   */
  static boolean weave(MethodNode method, ArrayEffect effect) {
    LockedArrayPoints points = new LockedArrayPoints(method, effect);
    points.weave();
    return points.woven;
  }

  private void weave() {
    AbstractInsnNode[] all = method.instructions.toArray();
    for (AbstractInsnNode insn : all) {
      int opcode = insn.getOpcode();
      if (isSynchronized) {
        if (Instructions.isReturn(opcode)) {
          before(insn, opcode, false);
        }
      } else if (opcode == Opcodes.MONITORENTER || callsInternalLock(insn, "lock")) {
        taken(insn);
      } else if (callsInternalLock(insn, "unlock")) {
        beforeUnlock(insn);
      } else if (opcode == Opcodes.MONITOREXIT) {
        int next = next(insn);
        if (Instructions.isReturn(next)) {
          before(insn, next, true);
        }
      }
    }
    if (isSynchronized) {
      taken(Emitter.atStart(method.instructions), 0);
    }
  }

  private static int next(AbstractInsnNode insn) {
    AbstractInsnNode next = Instructions.nextReal(insn);
    return next == null ? -1 : next.getOpcode();
  }

  /** JDK 19 to 23 guard most streams by such a lock, which is treated here like a monitor. */
  private static boolean callsInternalLock(AbstractInsnNode insn, String name) {
    return insn instanceof MethodInsnNode call
        && call.owner.equals("jdk/internal/misc/InternalLock")
        && call.name.equals(name);
  }

  /** Weaves the unlock in a {@code finally} block that is followed by the return of a count. */
  private void beforeUnlock(AbstractInsnNode unlock) {
    if (effect.kind() == Kind.READ
        || !(Instructions.nextReal(unlock) instanceof VarInsnNode count)
        || next(count) != Opcodes.IRETURN) {
      return;
    }
    Emitter v = Emitter.before(method.instructions, unlock); // lock
    v.op(Opcodes.DUP);
    v.local(Opcodes.ILOAD, count.var);
    v.op(Opcodes.SWAP); //                                      lock count lock
    v.local(Opcodes.ALOAD, local(effect.range().array())); //   lock count lock array
    v.call(Hooks.LOCKED_ENDED);
  }

  /** Weaves the taking of a monitor. */
  private void taken(AbstractInsnNode enter) { //             monitor
    int monitor = method.maxLocals + SPARE;
    Emitter.before(method.instructions, enter).op(Opcodes.DUP).local(Opcodes.ASTORE, monitor);
    taken(Emitter.after(method.instructions, enter), monitor);
  }

  private void taken(Emitter v, int monitor) {
    Range range = effect.range();
    v.local(Opcodes.ALOAD, local(range.array())); //   array
    push(v, range.a()); //                                    array from
    if (effect.kind() == Kind.READ) {
      if (range.form() == RangeForm.WHOLE) {
        v.push(LockedArrays.WHOLE);
      } else {
        push(v, range.b());
      } //                                                    array from count
      v.local(Opcodes.ALOAD, monitor);
      v.call(Hooks.LOCKED_READ);
    } else {
      v.local(Opcodes.ALOAD, monitor); //              array from monitor
      v.call(Hooks.LOCKED_BEGUN);
    }
    woven = true;
  }

  /**
   * Weaves the end of a method.
   *
   * @param at the return or, in a block, the monitor's end before it
   * @param opcode that of the return
   * @param inBlock whether the monitor is on the stack
   */
  private void before(AbstractInsnNode at, int opcode, boolean inBlock) {
    if (effect.kind() == Kind.READ) {
      return;
    }
    Range range = effect.range();
    Emitter v = Emitter.before(method.instructions, at); // [result] [monitor]
    boolean told = range.needsResult();
    if (told && inBlock) {
      v.op(Opcodes.DUP2); //                           result monitor result monitor
    } else if (told) {
      v.op(Opcodes.DUP);
      v.local(Opcodes.ALOAD, 0); //                    result result monitor
    } else {
      if (range.form() == RangeForm.AT_SPAN) {
        push(v, range.c());
        push(v, range.b());
        v.op(Opcodes.ISUB);
      } else {
        push(v, range.b());
      }
      v.local(Opcodes.ALOAD, 0); //                    count monitor
    }
    v.local(Opcodes.ALOAD, local(range.array())); //   … count monitor array
    if (opcode == Opcodes.ARETURN) {
      v.call(Hooks.LOCKED_SHOWN);
    } else {
      v.call(Hooks.LOCKED_ENDED);
    }
  }

  private int local(int argument) {
    return HookCalls.local(false, types, argument);
  }

  private void push(Emitter v, int argument) {
    if (argument == ArrayEffect.ZERO) {
      v.push(0);
    } else if (argument == ArrayEffect.SIZE) {
      v.push(LockedArrays.SIZE);
    } else {
      v.local(Opcodes.ILOAD, local(argument));
    }
  }
}
