package dev.redflag.instrument.jdk;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.DUP2;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.SWAP;

import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Adds hooks where the JDK's generic traversals may have finished with their source. */
@NullMarked
final class TraversalPoints {
  private static final Set<String> CLASSES =
      Set.of(
          "java/lang/Iterable",
          "java/util/Collection",
          "java/util/Iterator",
          "java/util/Map",
          "java/util/stream/AbstractPipeline",
          "java/util/stream/Streams$ConcatSpliterator");

  private TraversalPoints() {}

  static boolean concerns(String internalName) {
    return CLASSES.contains(internalName);
  }

  /** Instruments a method of a class that this weaver {@linkplain #concerns concerns}. */
  static void weave(MethodNode method) {
    InsnList code = method.instructions;
    boolean loops =
        switch (method.name) {
          case "forEach", "forEachRemaining", "removeIf" -> true;
          default -> false;
        };
    boolean evaluates = method.name.equals("evaluate") && method.desc.contains("/TerminalOp;)");
    for (AbstractInsnNode insn : code.toArray()) {
      String called = insn instanceof MethodInsnNode call ? call.name : "";
      if (loops && called.equals("next")) {
        Emitter.before(code, insn).op(DUP); //                           iterator iterator
        Emitter.after(code, insn).op(SWAP).local(ALOAD, 0).call(Hooks.AFTER_NEXT); // element
      } else if (loops && called.equals("remove")) {
        Emitter.after(code, insn).local(ALOAD, 0).call(Hooks.AFTER_REMOVE);
      } else if (loops && called.equals("forEachRemaining")) {
        Emitter.before(code, insn).op(DUP2); //                          part action part action
        Emitter.after(code, insn).op(POP).call(Hooks.AFTER_SOURCE);
      } else if (method.name.startsWith("copyInto") && called.equals("end")) {
        Emitter.before(code, insn).local(ALOAD, 2).call(Hooks.AFTER_SOURCE); // the spliterator
      } else if (evaluates && insn.getOpcode() == ARETURN) {
        Emitter.before(code, insn).local(ALOAD, 0).call(Hooks.AFTER_SOURCE);
      }
    }
  }
}
