package dev.redflag.instrument.optimize;

import dev.redflag.instrument.flow.Elements;
import dev.redflag.instrument.flow.OperandStack;
import dev.redflag.instrument.flow.StackFlow;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * Finds the accesses to arrays, and the calls on objects of the JDK, that never leave the method
 * that makes them: no other thread can have such an object, so that no access to it races.
 *
 * <p>An object leaves where it is stored in a field or an array, passed to a call, returned,
 * thrown, locked or cast, on whatever path, and where a method of its own may pass it on ({@link
 * LocalCalls}). The data flow tells for each operand which instructions may have made it; an access
 * counts if all of these make an object (or are null) that never leaves.
 */
public final class LocalObjects {
  /** The flow of longer methods is not followed: they are few, and it costs time. */
  private static final int MAX_INSTRUCTIONS = 4_000;

  private LocalObjects() {}

  /** The accesses to such objects in a method of the class {@code owner}. */
  public static Set<AbstractInsnNode> accesses(MethodNode method, String owner) {
    if (!mayHave(method)) {
      return Set.of();
    }
    Origins origins = new Origins();
    OperandStack<SourceValue>[] frames;
    try {
      frames =
          StackFlow.analyze(owner, method, origins, new Frame<>(method.maxLocals, method.maxStack));
    } catch (AnalyzerException | RuntimeException e) {
      return Set.of(); // odd beyond our reading: all is checked
    }
    Set<AbstractInsnNode> found = Collections.newSetFromMap(new IdentityHashMap<>());
    AbstractInsnNode[] code = method.instructions.toArray();
    for (int i = 0; i < code.length; i++) {
      int depth = depth(code[i]);
      if (depth > 0 && frames[i] != null && origins.isLocal(frames[i].peek(depth))) {
        found.add(code[i]);
      }
    }
    return found;
  }

  /** A glance: false where the method makes no such object or accesses none. */
  private static boolean mayHave(MethodNode method) {
    if (method.instructions.size() > MAX_INSTRUCTIONS) {
      return false;
    }
    boolean makes = false;
    boolean accesses = false;
    for (AbstractInsnNode insn = method.instructions.getFirst();
        insn != null && !(makes && accesses);
        insn = insn.getNext()) {
      int opcode = insn.getOpcode();
      if (opcode >= Opcodes.INVOKEVIRTUAL) {
        makes = makes || makes(insn);
        accesses = accesses || depth(insn) > 0;
      } else {
        accesses |= Elements.isAccess(opcode);
      }
    }
    return makes && accesses;
  }

  private static boolean makes(AbstractInsnNode insn) {
    int opcode = insn.getOpcode();
    return opcode == Opcodes.NEWARRAY
        || opcode == Opcodes.ANEWARRAY
        || opcode == Opcodes.MULTIANEWARRAY
        || LocalCalls.returnsNewArray(insn)
        || opcode == Opcodes.NEW && LocalCalls.isFollowed(((TypeInsnNode) insn).desc);
  }

  /**
   * How deep on the operand stack the object lies that is accessed, its top being 1; 0 for none.
   */
  private static int depth(AbstractInsnNode insn) {
    if (LocalCalls.onlyReadsArray(insn)) {
      return 1;
    }
    return isCall(insn)
        ? Type.getArgumentCount(((MethodInsnNode) insn).desc) + 1
        : Elements.depthOfArray(insn.getOpcode());
  }

  private static boolean isCall(AbstractInsnNode insn) {
    return (insn.getOpcode() == Opcodes.INVOKEVIRTUAL
            || insn.getOpcode() == Opcodes.INVOKEINTERFACE)
        && LocalCalls.keepsNothing((MethodInsnNode) insn);
  }

  /**
   * Follows objects to the instructions that made them, and notes which of these leave. All other
   * values are one, so that the flow of a method that makes few of them is soon followed.
   */
  private static final class Origins extends SourceInterpreter {
    /** Stands for whatever made a value that is no such object of this method's. */
    private static final AbstractInsnNode ELSEWHERE = new InsnNode(Opcodes.NOP);

    private static final SourceValue ONE_WORD = new SourceValue(1, ELSEWHERE);
    private static final SourceValue TWO_WORDS = new SourceValue(2, ELSEWHERE);

    private final Set<AbstractInsnNode> left = new HashSet<>();

    Origins() {
      super(Opcodes.ASM9);
    }

    boolean isLocal(SourceValue value) {
      for (AbstractInsnNode origin : value.insns) {
        if (origin == ELSEWHERE || left.contains(origin)) {
          return false;
        }
      }
      return !value.insns.isEmpty();
    }

    private void leaves(SourceValue value) {
      if (value != ONE_WORD && value != TWO_WORDS) {
        left.addAll(value.insns);
      }
    }

    private static SourceValue fromElsewhere(int size) {
      return size == 2 ? TWO_WORDS : ONE_WORD;
    }

    @Override
    public SourceValue merge(SourceValue one, SourceValue other) {
      return one == other ? one : super.merge(one, other);
    }

    @Override
    public SourceValue newParameterValue(boolean isInstanceMethod, int local, Type type) {
      return fromElsewhere(type.getSize());
    }

    @Override
    public SourceValue newEmptyValue(int local) {
      return ONE_WORD;
    }

    @Override
    public SourceValue newExceptionValue(
        TryCatchBlockNode block, Frame<SourceValue> handler, Type type) {
      return ONE_WORD;
    }

    /** Null counts as an object that is local: no access to it comes to pass. */
    @Override
    public SourceValue newOperation(AbstractInsnNode insn) {
      SourceValue made = super.newOperation(insn);
      return insn.getOpcode() == Opcodes.ACONST_NULL ? made : madeBy(insn, made);
    }

    /** A copy was made where its original was. */
    @Override
    public SourceValue copyOperation(AbstractInsnNode insn, SourceValue value) {
      return value;
    }

    @Override
    public SourceValue unaryOperation(AbstractInsnNode insn, SourceValue value) {
      switch (insn.getOpcode()) {
        case Opcodes.ARRAYLENGTH, Opcodes.IFNULL, Opcodes.IFNONNULL -> {}
        default -> leaves(value);
      }
      return madeBy(insn, super.unaryOperation(insn, value));
    }

    @Override
    public SourceValue binaryOperation(AbstractInsnNode insn, SourceValue one, SourceValue other) {
      int opcode = insn.getOpcode();
      boolean compares = opcode == Opcodes.IF_ACMPEQ || opcode == Opcodes.IF_ACMPNE;
      if (Elements.depthOfArray(opcode) == 0 && !compares) {
        leaves(one);
        leaves(other);
      }
      return fromElsewhere(super.binaryOperation(insn, one, other).size);
    }

    @Override
    public SourceValue ternaryOperation(
        AbstractInsnNode insn, SourceValue array, SourceValue index, SourceValue value) {
      leaves(value);
      return ONE_WORD;
    }

    @Override
    public SourceValue naryOperation(AbstractInsnNode insn, List<? extends SourceValue> values) {
      boolean call = isCall(insn) || isInitialization(insn);
      int end = values.size() - (LocalCalls.onlyReadsArray(insn) ? 1 : 0);
      for (int i = call ? 1 : 0; i < end; i++) {
        leaves(values.get(i));
      }
      return call && isCall(insn) && LocalCalls.returnsReceiver((MethodInsnNode) insn)
          ? values.get(0)
          : madeBy(insn, super.naryOperation(insn, values));
    }

    private static boolean isInitialization(AbstractInsnNode insn) {
      return insn instanceof MethodInsnNode call && LocalCalls.makes(call);
    }

    private static SourceValue madeBy(AbstractInsnNode insn, SourceValue value) {
      return makes(insn) ? value : fromElsewhere(value.size);
    }

    @Override
    public void returnOperation(AbstractInsnNode insn, SourceValue value, SourceValue expected) {
      leaves(value);
    }
  }
}
