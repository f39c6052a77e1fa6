package dev.redflag.instrument.weave.calls.state;

import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.ISTORE;

import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Instruments a call that runs a callback, or that may change an object and then throw. The runtime
 * remembers the call until it returns or a handler catches its exception.
 */
@NullMarked
final class ThrowingCallWeaver {
  private ThrowingCallWeaver() {}

  /** Whether a call can be guarded, and runs application code or continues after a change. */
  static boolean isFollowed(Body body, MethodInsnNode insn) {
    boolean changes =
        switch (insn.name) {
          case "addAll", "putAll", "removeAll", "retainAll" -> true;
          default -> false;
        };
    return (changes || hasCallback(insn)) && canGuard(body, insn);
  }

  static boolean canGuard(Body body, MethodInsnNode insn) {
    return !body.classPlan.isReference() && body.guarded.canGuard(insn);
  }

  /** Whether a call passes the elements of a collection to the program's code. */
  private static boolean hasCallback(MethodInsnNode insn) {
    return switch (insn.name) {
      case "sort" -> true;
      case "max", "min" -> insn.desc.contains("Ljava/util/Comparator;)");
      case "compute",
          "computeIfAbsent",
          "computeIfPresent",
          "merge",
          "forEach",
          "forEachRemaining",
          "removeIf",
          "replaceAll" ->
          insn.desc.contains("Ljava/util/function/");
      default -> false;
    };
  }

  /**
   * Inserts the hooks directly around the call. The caller has emitted its own hooks already.
   *
   * @param objectLocal the local that holds the object
   * @param operandLocal the local that holds its previous elements or the key, or -1 if none does
   * @param tokenLocal a free local for the number that the runtime gives this execution
   */
  static void weave(
      Body body,
      MethodInsnNode insn,
      int objectLocal,
      int operandLocal,
      int tokenLocal,
      int number,
      int site) {
    Emitter before = Emitter.before(body.code, insn).local(ALOAD, objectLocal);
    if (operandLocal < 0) {
      before.op(ACONST_NULL);
    } else {
      before.local(ALOAD, operandLocal);
    }
    before.push(hasCallback(insn) ? 1 : 0).push(number);
    follow(body, insn, before, Hooks.STATE_TRYING, tokenLocal, site);
  }

  /** Calls the hook whose leading arguments are on the stack, and ends the call after it. */
  static void follow(
      Body body, MethodInsnNode insn, Emitter before, Hooks hook, int tokenLocal, int site) {
    before.push(site).push(body.guarded.assignMethodId(site));
    before.call(hook).local(ISTORE, tokenLocal);
    LabelNode returned = body.guarded.addChange(insn);
    Emitter.after(body.code, returned).local(ILOAD, tokenLocal).call(Hooks.STATE_TRIED);
  }
}
