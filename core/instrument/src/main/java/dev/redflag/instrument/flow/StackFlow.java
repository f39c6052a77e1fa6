package dev.redflag.instrument.flow;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.Interpreter;
import org.objectweb.asm.tree.analysis.Value;

/**
 * A forward data-flow analysis that yields operand stacks. It is cheaper than ASM's {@code
 * Analyzer}, which copies and merges all local variables at every instruction: this class keeps
 * whole frames only at jump targets and handlers. It does not support subroutines.
 */
@NullMarked
public final class StackFlow<V extends Value> {
  private static final Type THROWABLE = Type.getObjectType("java/lang/Throwable");

  private final MethodNode method;
  private final InsnList list;
  private final AbstractInsnNode[] code;
  private final Interpreter<V> interpreter;
  private final Frame<V> current;
  private final boolean[] joins;

  /** The merged frame at each join that has been reached. */
  private final @Nullable Frame<V>[] entries;

  /** The joins whose frame has changed since the code after them was last interpreted. */
  private final boolean[] pending;

  private final @Nullable OperandStack<V>[] stacks;

  /** The lowest join that a merge has changed during the present sweep. */
  private int firstChanged;

  @SuppressWarnings({"unchecked", "rawtypes"}) // Java has no generic array creation.
  private StackFlow(MethodNode method, Interpreter<V> interpreter, Frame<V> empty) {
    this.method = method;
    this.list = method.instructions;
    this.code = list.toArray();
    this.interpreter = interpreter;
    this.current = empty;
    this.joins = Instructions.joins(method, code);
    this.entries = new Frame[code.length];
    this.pending = new boolean[code.length];
    this.stacks = new OperandStack[code.length];
  }

  /**
   * Returns the stack before each node of a method. An element is null if the node is unreachable,
   * is not an instruction, or only pushes a constant or a local variable.
   *
   * @param owner the internal name of the method's class
   * @param empty a new frame of the method's size, which executes the instructions
   * @throws AnalyzerException if the method has a subroutine or is malformed. Malformed code may
   *     also cause a {@code RuntimeException}.
   */
  public static <V extends Value> @Nullable OperandStack<V>[] analyze(
      String owner, MethodNode method, Interpreter<V> interpreter, Frame<V> empty)
      throws AnalyzerException {
    StackFlow<V> flow = new StackFlow<>(method, interpreter, empty);
    flow.setParameters(owner);
    flow.sweep(0, true);
    while (flow.firstChanged < flow.code.length) {
      flow.sweep(flow.firstChanged, false);
    }
    return flow.stacks;
  }

  private void setParameters(String owner) {
    boolean hasThis = (method.access & Opcodes.ACC_STATIC) == 0;
    int local = 0;
    if (hasThis) {
      current.setLocal(local++, interpreter.newParameterValue(true, 0, Type.getObjectType(owner)));
    }
    for (Type type : Type.getArgumentTypes(method.desc)) {
      current.setLocal(local, interpreter.newParameterValue(hasThis, local, type));
      local++;
      if (type.getSize() == 2) {
        current.setLocal(local, interpreter.newEmptyValue(local));
        local++;
      }
    }
    for (; local < method.maxLocals; local++) {
      current.setLocal(local, interpreter.newEmptyValue(local));
    }
    current.setReturn(interpreter.newReturnTypeValue(Type.getReturnType(method.desc)));
  }

  /** Interprets, in code order, everything that follows a pending join. */
  private void sweep(int from, boolean startsLive) throws AnalyzerException {
    firstChanged = code.length;
    boolean live = startsLive;
    boolean hasHandlers = !method.tryCatchBlocks.isEmpty();
    boolean handlersAreStale = true;
    for (int i = from; i < code.length; i++) {
      if (joins[i]) {
        live = enterJoin(i, live);
      }
      if (!live) {
        continue;
      }
      AbstractInsnNode insn = code[i];
      int opcode = insn.getOpcode();
      if (opcode < 0) {
        handlersAreStale = true; // A label may start the range of a handler.
        continue;
      }
      if (handlersAreStale && hasHandlers) {
        mergeIntoHandlers(i);
      }
      handlersAreStale = false;
      if (opcode > Opcodes.ALOAD) {
        stacks[i] = new OperandStack<>(current);
      }
      current.execute(insn, interpreter);
      if (hasHandlers && mayChangeLocals(opcode)) {
        mergeIntoHandlers(i);
      }
      if (opcode >= Opcodes.IFEQ) {
        mergeIntoTargets(insn, i);
        live = Instructions.fallsThrough(opcode);
      }
    }
  }

  /**
   * Returns true if the code after a join must be interpreted, and loads its frame in that case.
   */
  private boolean enterJoin(int join, boolean fallsInto) throws AnalyzerException {
    if (fallsInto) {
      merge(current, join, join - 1);
    }
    Frame<V> entry = entries[join];
    if (entry == null || !pending[join]) {
      return false;
    }
    pending[join] = false;
    current.init(entry);
    return true;
  }

  /** A constructor call counts, because it initializes the copies of its receiver. */
  private static boolean mayChangeLocals(int opcode) {
    return (opcode >= Opcodes.ISTORE && opcode <= Opcodes.ASTORE)
        || opcode == Opcodes.IINC
        || opcode == Opcodes.INVOKESPECIAL;
  }

  private void mergeIntoHandlers(int position) throws AnalyzerException {
    for (TryCatchBlockNode block : method.tryCatchBlocks) {
      if (list.indexOf(block.start) <= position && position < list.indexOf(block.end)) {
        Frame<V> caught = new Frame<>(current);
        caught.clearStack();
        caught.push(interpreter.newExceptionValue(block, caught, THROWABLE));
        merge(caught, list.indexOf(block.handler), position);
      }
    }
  }

  private void mergeIntoTargets(AbstractInsnNode insn, int position) throws AnalyzerException {
    int opcode = insn.getOpcode();
    if (opcode == Opcodes.JSR || opcode == Opcodes.RET) {
      throw new AnalyzerException(insn, "subroutines are not supported");
    } else if (insn instanceof JumpInsnNode jump) {
      merge(current, list.indexOf(jump.label), position);
    } else if (opcode == Opcodes.TABLESWITCH || opcode == Opcodes.LOOKUPSWITCH) {
      for (LabelNode target : JumpTargets.of(insn)) {
        merge(current, list.indexOf(target), position);
      }
    }
  }

  private void merge(Frame<V> frame, int join, int position) throws AnalyzerException {
    Frame<V> entry = entries[join];
    if (entry == null) {
      entries[join] = new Frame<>(frame);
    } else if (!entry.merge(frame, interpreter)) {
      return;
    }
    pending[join] = true;
    if (join <= position) {
      firstChanged = Math.min(firstChanged, join);
    }
  }
}
