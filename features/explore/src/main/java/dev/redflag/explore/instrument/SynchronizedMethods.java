package dev.redflag.explore.instrument;

import dev.redflag.instrument.flow.FrameLocals;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.pipeline.MethodCode;
import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Rewrites synchronized methods, because the JVM takes their monitor before any hook can run. */
final class SynchronizedMethods {
  private SynchronizedMethods() {}

  /** Returns the instruction that pushes the monitor of a synchronized method. */
  static AbstractInsnNode pushMonitor(ClassNode owner, MethodNode method) {
    if ((method.access & Opcodes.ACC_STATIC) == 0) {
      return new VarInsnNode(Opcodes.ALOAD, 0);
    }
    return hasClassConstants(owner)
        ? new LdcInsnNode(Type.getObjectType(owner.name))
        : new InsnNode(Opcodes.ACONST_NULL);
  }

  private static boolean hasClassConstants(ClassNode owner) {
    return (owner.version & 0xFFFF) >= Opcodes.V1_5;
  }

  /** Wraps the body of a synchronized method in a block, as a compiler would emit it. */
  static void turnIntoBlock(ClassNode owner, MethodNode method) {
    boolean isStatic = (method.access & Opcodes.ACC_STATIC) != 0;
    if ((method.access & Opcodes.ACC_SYNCHRONIZED) == 0
        || method.instructions.size() == 0
        || method.name.equals("<clinit>")
        || (isStatic && !hasClassConstants(owner))) {
      return;
    }
    method.access &= ~Opcodes.ACC_SYNCHRONIZED;
    int monitor = method.maxLocals;
    method.maxLocals += 2;
    InsnList code = method.instructions;
    LabelNode handler = new LabelNode();
    LabelNode from = new LabelNode();
    InsnList entry = entry(owner, method, monitor, from);
    boolean covered = false;
    for (AbstractInsnNode insn : code.toArray()) {
      covered |= insn.getOpcode() >= 0;
      if (insn instanceof FrameNode frame) {
        frame.local = FrameLocals.withObject(frame.local, monitor);
      } else if (Instructions.isReturn(insn.getOpcode())) {
        code.insertBefore(insn, exit(method, monitor, from, handler));
        from = new LabelNode();
        code.insert(insn, from);
        covered = false;
      }
    }
    code.insert(entry);
    code.add(handler);
    if (covered) {
      method.tryCatchBlocks.add(new TryCatchBlockNode(from, handler, handler, null));
    }
    ExploreHooks.addHandlerFrame(owner, code, FrameLocals.withObject(List.of(), monitor).toArray());
    code.add(new VarInsnNode(Opcodes.ASTORE, monitor + 1));
    code.add(exit(method, monitor, handler, handler));
    code.add(new VarInsnNode(Opcodes.ALOAD, monitor + 1));
    code.add(new InsnNode(Opcodes.ATHROW));
  }

  private static InsnList entry(ClassNode owner, MethodNode method, int monitor, LabelNode body) {
    LabelNode start = new LabelNode();
    InsnList entry = MethodCode.list(start);
    for (AbstractInsnNode insn : method.instructions) {
      if (insn instanceof LineNumberNode first) {
        entry.add(new LineNumberNode(first.line, start));
        break;
      }
    }
    entry.add(pushMonitor(owner, method));
    entry.add(new InsnNode(Opcodes.DUP));
    entry.add(new VarInsnNode(Opcodes.ASTORE, monitor));
    entry.add(new InsnNode(Opcodes.MONITORENTER));
    entry.add(body);
    return entry;
  }

  /** Returns the code that releases the monitor, which ends a range of the handler. */
  private static InsnList exit(MethodNode method, int monitor, LabelNode from, LabelNode handler) {
    LabelNode to = new LabelNode();
    method.tryCatchBlocks.add(new TryCatchBlockNode(from, to, handler, null));
    return MethodCode.list(
        new VarInsnNode(Opcodes.ALOAD, monitor), new InsnNode(Opcodes.MONITOREXIT), to);
  }
}
