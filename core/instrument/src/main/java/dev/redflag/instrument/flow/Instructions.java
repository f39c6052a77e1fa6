package dev.redflag.instrument.flow;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.MONITOREXIT;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Queries about the structure of a method's instruction list. */
@NullMarked
public final class Instructions {
  /** Internal name of the class that instrumented code calls. */
  public static final String HOOK_CLASS = "java/redflag/Hook";

  private Instructions() {}

  /** Whether a node is an executable instruction, and not a label, line number or frame. */
  public static boolean isReal(AbstractInsnNode insn) {
    return insn.getOpcode() >= 0;
  }

  /** Whether an instruction reads or writes a field or an array element. */
  public static boolean isAccess(int opcode) {
    return (opcode >= Opcodes.GETSTATIC && opcode <= Opcodes.PUTFIELD) || Elements.isAccess(opcode);
  }

  /** Whether an instruction writes a field or an array element. */
  public static boolean isWrite(int opcode) {
    return opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC || Elements.isStore(opcode);
  }

  /** Whether an instruction returns from its method normally. */
  public static boolean isReturn(int opcode) {
    return opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN;
  }

  /** Returns the shortest instruction that pushes a number. */
  public static AbstractInsnNode push(int value) {
    if (value >= -1 && value <= 5) {
      return new InsnNode(Opcodes.ICONST_0 + value);
    }
    int opcode = value == (byte) value ? Opcodes.BIPUSH : Opcodes.SIPUSH;
    return value == (short) value ? new IntInsnNode(opcode, value) : new LdcInsnNode(value);
  }

  /** Returns a method that a class declares. */
  public static @Nullable MethodNode methodOf(ClassNode type, String name, String descriptor) {
    for (MethodNode method : type.methods) {
      if (method.name.equals(name) && method.desc.equals(descriptor)) {
        return method;
      }
    }
    return null;
  }

  /**
   * Returns the position after a constructor's call of {@code super} or {@code this}, judging by
   * the order of the code. It is 0 for other methods.
   */
  public static int endOfDelegation(MethodNode method) {
    int uninitialized = method.name.equals("<init>") ? 1 : 0;
    int position = 0;
    while (uninitialized > 0 && position < method.instructions.size()) {
      AbstractInsnNode insn = method.instructions.get(position++);
      if (insn.getOpcode() == Opcodes.NEW) {
        uninitialized++;
      } else if (insn instanceof MethodInsnNode call && call.name.equals("<init>")) {
        uninitialized--;
      }
    }
    return position;
  }

  /** Returns the first executable instruction after a node. */
  public static @Nullable AbstractInsnNode nextReal(AbstractInsnNode insn) {
    AbstractInsnNode next = insn.getNext();
    while (next != null && !isReal(next)) {
      next = next.getNext();
    }
    return next;
  }

  /** Returns the nodes of a source line, in code order. */
  public static List<AbstractInsnNode> onLine(MethodNode method, int wantedLine) {
    List<AbstractInsnNode> found = new ArrayList<>();
    int line = -1;
    for (AbstractInsnNode insn : method.instructions) {
      if (insn instanceof LineNumberNode number) {
        line = number.line;
      } else if (line == wantedLine) {
        found.add(insn);
      }
    }
    return found;
  }

  /** Returns the stack map frame at a label. */
  public static @Nullable FrameNode frameAt(LabelNode label) {
    for (AbstractInsnNode insn = label; insn != null && !isReal(insn); insn = insn.getNext()) {
      if (insn instanceof FrameNode frame) {
        return frame;
      }
    }
    return null;
  }

  /** Marks the instructions that lie between the target of a backward jump and that jump. */
  public static boolean[] inLoops(InsnList list) {
    boolean[] inLoop = new boolean[list.size()];
    int i = 0;
    for (AbstractInsnNode insn = list.getFirst(); insn != null; insn = insn.getNext(), i++) {
      if (JumpTargets.hasAny(insn.getOpcode())) {
        for (LabelNode target : JumpTargets.of(insn)) {
          Arrays.fill(inLoop, Math.min(list.indexOf(target), i), i, true);
        }
      }
    }
    return inLoop;
  }

  /** Marks the labels among a method's nodes that are jump targets or handlers. */
  static boolean[] joins(MethodNode method, AbstractInsnNode[] code) {
    boolean[] joins = new boolean[code.length];
    for (AbstractInsnNode insn : code) {
      if (JumpTargets.hasAny(insn.getOpcode())) {
        for (LabelNode target : JumpTargets.of(insn)) {
          joins[method.instructions.indexOf(target)] = true;
        }
      }
    }
    for (TryCatchBlockNode block : method.tryCatchBlocks) {
      joins[method.instructions.indexOf(block.handler)] = true;
    }
    return joins;
  }

  /** Whether the next node in code order may run after a node with this opcode. */
  public static boolean fallsThrough(int opcode) {
    return opcode != Opcodes.GOTO
        && opcode != Opcodes.ATHROW
        && (opcode < Opcodes.TABLESWITCH || opcode > Opcodes.RETURN);
  }

  /** Whether an instruction is in the range of an exception handler. */
  public static boolean covers(InsnList code, TryCatchBlockNode block, AbstractInsnNode insn) {
    int position = code.indexOf(insn);
    return code.indexOf(block.start) < position && position < code.indexOf(block.end);
  }

  /** Returns the handlers that cover an instruction, in the order in which the JVM tries them. */
  public static List<TryCatchBlockNode> handlersOf(MethodNode method, AbstractInsnNode insn) {
    List<TryCatchBlockNode> handlers = new ArrayList<>();
    for (TryCatchBlockNode block : method.tryCatchBlocks) {
      if (covers(method.instructions, block, insn)) {
        handlers.add(block);
      }
    }
    return handlers;
  }

  /**
   * Returns the {@code monitorexit} of a handler that releases a monitor before it does anything
   * else, as the handler of a {@code synchronized} block does. The handler may already contain
   * hooks.
   */
  public static @Nullable AbstractInsnNode monitorExitOf(LabelNode handler) {
    boolean loaded = false;
    for (AbstractInsnNode i = nextReal(handler); i != null; i = nextReal(i)) {
      switch (i.getOpcode()) {
        case ALOAD -> loaded = true;
        case ASTORE, DUP -> {}
        case INVOKESTATIC -> {
          if (!((MethodInsnNode) i).owner.equals(HOOK_CLASS)) {
            return null;
          }
        }
        case MONITOREXIT -> {
          return loaded ? i : null;
        }
        default -> {
          return null;
        }
      }
    }
    return null;
  }

  /**
   * Whether local 0 fails to hold {@code this} somewhere in a method. Either the method overwrites
   * it, or a frame omits it, as frames written by code shrinkers do.
   */
  public static boolean losesThis(MethodNode method) {
    InsnList code = method.instructions;
    int localCount = Type.getArgumentCount(method.desc) + 1; // in the current frame
    for (AbstractInsnNode insn = code.getFirst(); insn != null; insn = insn.getNext()) {
      if (insn instanceof VarInsnNode store
          && store.var == 0
          && store.getOpcode() >= Opcodes.ISTORE
          && store.getOpcode() <= Opcodes.ASTORE) {
        return true;
      }
      if (insn instanceof FrameNode frame) {
        switch (frame.type) {
          case Opcodes.F_APPEND -> localCount += frame.local.size();
          case Opcodes.F_CHOP -> localCount -= frame.local.size();
          case Opcodes.F_FULL, Opcodes.F_NEW -> {
            localCount = frame.local == null ? 0 : frame.local.size();
            if (localCount > 0 && Opcodes.TOP.equals(frame.local.get(0))) {
              return true;
            }
          }
          default -> {} // The locals are those of the previous frame.
        }
        if (localCount == 0) {
          return true;
        }
      }
    }
    return false;
  }
}
