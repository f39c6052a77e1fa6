package dev.redflag.instrument.weave.calls.state;

import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.ISTORE;
import static org.objectweb.asm.Opcodes.LLOAD;
import static org.objectweb.asm.Opcodes.LSTORE;

import dev.redflag.instrument.config.StateMethods;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * A call that accesses the state of its receiver, and the hooks around it. The program makes it, or
 * a synchronized wrapper of the JDK passes it on.
 *
 * @param insn the instruction
 * @param entry the method's entry in {@link StateMethods}: its number and its flags
 * @param number the method number that the hooks receive
 * @param site an instruction that pushes the site of the call
 * @param argumentLocal holds the first argument
 * @param receiverLocal holds the receiver, for the hook after the call
 * @param snapshotLocal holds what the hook before the call returns, which is a long for a keyed
 *     call
 * @param resultLocal a free local for the result
 */
@NullMarked
public record StateCall(
    MethodInsnNode insn,
    int entry,
    int number,
    AbstractInsnNode site,
    int argumentLocal,
    int receiverLocal,
    int snapshotLocal,
    int resultLocal) {
  /**
   * The number of locals after the arguments that are left to other hooks at the same call, for the
   * receiver, the result and a copy.
   */
  static final int SPARE_LOCALS = 4;

  /** Whether the entry has one of the flags of {@link StateMethods}. */
  public boolean has(int flag) {
    return (entry & flag) != 0;
  }

  public Type[] arguments() {
    return Type.getArgumentTypes(insn.desc);
  }

  /** Returns the method number of an entry, without its flags. */
  static int numberOf(int entry) {
    return entry & ~StateMethods.FLAGS;
  }

  /** Whether a result can show what a call did: it is a reference, or an int on the stack. */
  static boolean isInformative(Type result) {
    return switch (result.getSort()) {
      case Type.VOID, Type.LONG, Type.FLOAT, Type.DOUBLE -> false;
      default -> true;
    };
  }

  static boolean isReference(Type type) {
    return type.getSort() >= Type.ARRAY;
  }

  /** Emits the basic hook, which consumes the object on top of the stack. */
  static void emitAccess(Body body, Emitter emitter, int number, int site) {
    emitter.push(number).push(site).call(body, Hooks.STATE_CALL);
  }

  /**
   * Emits the hook before the call, which consumes a copy of the receiver on top of the stack.
   *
   * @param body the calling method, unless it is the JDK's
   */
  public void emitBefore(Emitter before, @Nullable Body body) {
    if (has(StateMethods.KEYED)) {
      loadOrNull(before, arguments().length > 0, argumentLocal); // receiver key
    } else if (has(StateMethods.INDEXED)) {
      before.local(ILOAD, argumentLocal); // receiver index
    }
    emitWithOperands(before, body);
  }

  /** Emits the hook before the call, if the stack already has the receiver and any key or index. */
  void emitWithOperands(Emitter before, @Nullable Body body) {
    identify(before);
    if (has(StateMethods.KEYED) && has(StateMethods.AFTER)) {
      before.call(Hooks.STATE_VALUE_COUNT).local(LSTORE, snapshotLocal);
    } else if (has(StateMethods.KEYED)) {
      before.call(body, Hooks.STATE_VALUE);
    } else if (has(StateMethods.INDEXED)) {
      before.call(body, Hooks.STATE_CALL_AT);
    } else if (has(StateMethods.MOVED)) {
      before.call(Hooks.STATE_CHANGING).local(ASTORE, snapshotLocal);
    } else if (has(StateMethods.COUNTED)) {
      before.call(Hooks.STATE_COUNT).local(ISTORE, snapshotLocal);
    } else {
      before.call(body, Hooks.STATE_CALL);
    }
  }

  /** Emits the hook after the call, which leaves the result, if any, on the stack. */
  public void emitAfter(Emitter after) {
    if (has(StateMethods.RETURNED)) {
      identify(after.local(ALOAD, receiverLocal)).call(Hooks.STATE_RETURNED);
      return;
    }
    Type[] arguments = arguments();
    Type result = Type.getReturnType(insn.desc);
    if (isInformative(result)) {
      after.op(DUP).local(result.getOpcode(ISTORE), resultLocal);
    }
    after.local(ALOAD, receiverLocal);
    if (has(StateMethods.KEYED)) {
      loadOrNull(after, arguments.length > 0, argumentLocal);
      loadOrNull(after, isReference(result), resultLocal);
      loadIntResult(after, result); // [result] receiver key objectResult intResult
      identify(after.local(LLOAD, snapshotLocal)).call(Hooks.STATE_VALUE_RETURNED);
    } else if (has(StateMethods.MOVED)) {
      identify(after.local(ALOAD, snapshotLocal)).call(Hooks.STATE_CHANGED);
    } else if (has(StateMethods.COUNTED)) {
      loadOrNull(after, isReference(result), resultLocal);
      identify(after.local(ILOAD, snapshotLocal)).call(Hooks.STATE_GROWN);
    } else if (isReference(result)) {
      identify(after.local(ALOAD, resultLocal)).call(Hooks.STATE_AFTER_OBJECT);
    } else {
      loadOrNull(after, arguments.length > 0 && isReference(arguments[0]), argumentLocal);
      identify(loadIntResult(after, result)).call(Hooks.STATE_AFTER);
    }
  }

  private static Emitter loadOrNull(Emitter emitter, boolean exists, int local) {
    return exists ? emitter.local(ALOAD, local) : emitter.op(ACONST_NULL);
  }

  private Emitter loadIntResult(Emitter emitter, Type result) {
    boolean isInt = isInformative(result) && !isReference(result);
    return isInt ? emitter.local(ILOAD, resultLocal) : emitter.push(0);
  }

  /** Pushes the method number and the site, which are the last arguments of every hook. */
  private Emitter identify(Emitter emitter) {
    return emitter.push(number).add(site.clone(Map.of()));
  }
}
