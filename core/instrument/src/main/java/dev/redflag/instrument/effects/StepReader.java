package dev.redflag.instrument.effects;

import dev.redflag.instrument.effects.CodeStep.Kind;
import dev.redflag.instrument.flow.Elements;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.Interpreter;

/** Reduces a method to its {@link CodeStep steps}, which need much less memory than its code. */
public final class StepReader extends Analyzer<Sources> {
  /** The analyzer keeps each variable for each instruction. */
  private static final long MAX_CELLS = 10_000_000;

  private static final Set<String> ACQUIRES = Set.of("lock", "lockInterruptibly", "tryLock");

  /** A subclass of {@code StampedLock} is the owner of its own calls of these. */
  private static final Set<String> STAMPED =
      Set.of(
          "writeLock()J",
          "readLock()J",
          "tryWriteLock()J",
          "tryReadLock()J",
          "writeLockInterruptibly()J",
          "readLockInterruptibly()J",
          "unlockWrite(J)V",
          "unlockRead(J)V",
          "unlock(J)V");

  private static final CodeStep UNREACHABLE =
      new CodeStep(
          Kind.UNREACHABLE, Opcodes.NOP, CodeSymbol.NONE, List.of(), 0, List.of(), false, false);

  private final MethodNode method;
  private final int[] stepAt;
  private final List<Kind> kinds;

  private StepReader(SourceTracker tracker, MethodNode method, int[] stepAt, List<Kind> kinds) {
    super(tracker);
    this.method = method;
    this.stepAt = stepAt;
    this.kinds = kinds;
  }

  /**
   * Returns the steps of a method in the order of its code.
   *
   * @throws AnalyzerException if the method is invalid or too large
   */
  public static List<CodeStep> read(String owner, MethodNode method) throws AnalyzerException {
    return read(owner, method, symbol -> symbol);
  }

  /** Returns the steps of a method, given what returns one instance for all equal symbols. */
  public static List<CodeStep> read(
      String owner, MethodNode method, UnaryOperator<CodeSymbol> symbols) throws AnalyzerException {
    int[] stepAt = new int[method.instructions.size()];
    if ((long) stepAt.length * (method.maxLocals + method.maxStack + method.tryCatchBlocks.size())
        > MAX_CELLS) {
      throw new AnalyzerException(
          null, "its instructions times its variables exceed the limit of " + MAX_CELLS);
    }
    List<Kind> kinds = new ArrayList<>();
    for (int i = 0; i < stepAt.length; i++) {
      Kind kind = kindOf(method.instructions.get(i));
      stepAt[i] = kind == null ? -1 : kinds.size();
      if (kind != null) {
        kinds.add(kind);
      }
    }
    SourceTracker tracker = new SourceTracker(method, stepAt);
    Frame<Sources>[] frames = new StepReader(tracker, method, stepAt, kinds).analyze(owner, method);
    List<CodeStep> steps = new ArrayList<>(kinds.size());
    BitSet loops = loopsOf(method);
    int line = 0;
    for (int i = 0; i < frames.length; i++) {
      AbstractInsnNode insn = method.instructions.get(i);
      if (insn instanceof LineNumberNode number) {
        line = number.line;
      } else if (stepAt[i] >= 0 && frames[i] instanceof LockingFrame frame) {
        Kind kind = kinds.get(stepAt[i]);
        steps.add(
            new CodeStep(
                kind,
                opcodeOf(insn),
                symbols.apply(symbolOf(insn)),
                frame.top(operandCount(insn, kind)),
                line,
                frame.held,
                tracker.tested.contains(stepAt[i]),
                loops.get(i)));
      } else if (stepAt[i] >= 0) {
        steps.add(UNREACHABLE);
      }
    }
    return steps;
  }

  /** Returns the constant from 0 to 127 that an instruction pushes, or a negative number. */
  public static int smallConstantOf(AbstractInsnNode insn) {
    int opcode = insn.getOpcode();
    if (opcode >= Opcodes.ICONST_0 && opcode <= Opcodes.ICONST_5) {
      return opcode - Opcodes.ICONST_0;
    }
    return opcode == Opcodes.BIPUSH ? ((IntInsnNode) insn).operand : -1;
  }

  private static BitSet loopsOf(MethodNode method) {
    BitSet loops = new BitSet(0);
    for (int i = 0; i < method.instructions.size(); i++) {
      if (method.instructions.get(i) instanceof JumpInsnNode jump) {
        loops.set(Math.min(i, method.instructions.indexOf(jump.label)), i);
      }
    }
    return loops;
  }

  private static @Nullable Kind kindOf(AbstractInsnNode insn) {
    int opcode = insn.getOpcode();
    if (insn instanceof MethodInsnNode call) {
      return kindOfCall(call);
    } else if (Elements.isAccess(opcode)) {
      return Elements.isLoad(opcode) ? Kind.READ_ELEMENT : Kind.WRITE_ELEMENT;
    }
    return switch (opcode) {
      case Opcodes.GETFIELD, Opcodes.GETSTATIC -> Kind.READ;
      case Opcodes.PUTFIELD, Opcodes.PUTSTATIC -> Kind.WRITE;
      case Opcodes.NEW, Opcodes.MULTIANEWARRAY -> Kind.NEW;
      // An empty array is a constant.
      case Opcodes.NEWARRAY, Opcodes.ANEWARRAY ->
          insn.getPrevious().getOpcode() == Opcodes.ICONST_0 ? null : Kind.NEW;
      case Opcodes.MONITORENTER -> Kind.LOCK;
      case Opcodes.MONITOREXIT -> Kind.UNLOCK;
      case Opcodes.ARETURN, Opcodes.IRETURN, Opcodes.LRETURN, Opcodes.RETURN -> Kind.RETURN;
      case Opcodes.LDC -> ((LdcInsnNode) insn).cst instanceof Type ? Kind.CLASS_LITERAL : null;
      default -> lambdaBody(insn) == null ? null : Kind.LAMBDA;
    };
  }

  private static Kind kindOfCall(MethodInsnNode call) {
    if (call.getOpcode() == Opcodes.INVOKESTATIC) {
      return Kind.CALL;
    } else if (STAMPED.contains(call.name + call.desc)
        || (call.owner.equals("java/util/concurrent/locks/StampedLock")
            && !call.name.startsWith("as"))) {
      return call.name.startsWith("unlock")
          ? Kind.UNLOCK
          : call.desc.endsWith("J") ? Kind.LOCK : Kind.CALL;
    } else if (!call.owner.endsWith("Lock")
        && !call.desc.equals("()V")
        && !call.name.equals("tryLock")) {
      return Kind.CALL;
    }
    return ACQUIRES.contains(call.name)
        ? Kind.LOCK
        : call.name.equals("unlock") ? Kind.UNLOCK : Kind.CALL;
  }

  private static @Nullable Handle lambdaBody(AbstractInsnNode insn) {
    return (insn instanceof InvokeDynamicInsnNode site
            && site.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")
            && site.bsmArgs.length > 1
            && site.bsmArgs[1] instanceof Handle body)
        ? body
        : null;
  }

  /** The opcode of a lambda says how its body is called. */
  private static int opcodeOf(AbstractInsnNode insn) {
    Handle body = lambdaBody(insn);
    return body == null
        ? insn.getOpcode()
        : switch (body.getTag()) {
          case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
          case Opcodes.H_INVOKESPECIAL, Opcodes.H_NEWINVOKESPECIAL -> Opcodes.INVOKESPECIAL;
          default -> Opcodes.INVOKEVIRTUAL;
        };
  }

  private static CodeSymbol symbolOf(AbstractInsnNode insn) {
    if (insn instanceof FieldInsnNode field) {
      return new CodeSymbol(field.owner, field.name, field.desc);
    } else if (insn instanceof MethodInsnNode call) {
      return new CodeSymbol(call.owner, call.name, call.desc);
    } else if (insn instanceof LdcInsnNode constant && constant.cst instanceof Type type) {
      return CodeSymbol.ofClass(type.getInternalName());
    } else if (insn.getOpcode() == Opcodes.NEW) {
      return CodeSymbol.ofClass(((TypeInsnNode) insn).desc);
    }
    Handle body = lambdaBody(insn);
    return body == null
        ? CodeSymbol.NONE
        : new CodeSymbol(body.getOwner(), body.getName(), body.getDesc());
  }

  private static int operandCount(AbstractInsnNode insn, Kind kind) {
    if (insn instanceof MethodInsnNode call) {
      return Type.getArgumentCount(call.desc) + (call.getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1);
    } else if (kind == Kind.LAMBDA) {
      return Type.getArgumentCount(((InvokeDynamicInsnNode) insn).desc);
    }
    return switch (insn.getOpcode()) {
      case Opcodes.PUTFIELD -> 2;
      case Opcodes.GETFIELD, Opcodes.PUTSTATIC, Opcodes.MONITORENTER, Opcodes.ARETURN -> 1;
      default -> Elements.depthOfArray(insn.getOpcode());
    };
  }

  /** Leaves out the edges that would carry a lock past the handler that releases it. */
  @Override
  protected boolean newControlFlowExceptionEdge(int index, TryCatchBlockNode handler) {
    AbstractInsnNode insn = method.instructions.get(index);
    if (handler.type != null && insn.equals(handler.start)) {
      return true; // Instructions other than calls can throw too.
    } else if (insn.getOpcode() != Opcodes.ATHROW
        && !(insn instanceof MethodInsnNode call
            && kinds.get(stepAt[index]) == Kind.CALL
            && !call.owner.endsWith("Lock"))) {
      return false;
    }
    for (TryCatchBlockNode earlier : getHandlers(index)) {
      if (earlier.equals(handler) || earlier.type == null) {
        return earlier.equals(handler);
      }
    }
    return true;
  }

  @Override
  protected Frame<Sources> newFrame(int locals, int stack) {
    return new LockingFrame(locals, stack);
  }

  @Override
  protected Frame<Sources> newFrame(Frame<? extends Sources> frame) {
    return newFrame(frame.getLocals(), frame.getMaxStackSize()).init(frame);
  }

  /** If paths join, the one with more locks counts, so that conditional locking is trusted. */
  private final class LockingFrame extends Frame<Sources> {
    List<Integer> held = List.of();

    LockingFrame(int locals, int stack) {
      super(locals, stack);
    }

    List<Sources> top(int count) {
      Sources[] values = new Sources[count];
      for (int i = 0; i < count; i++) {
        values[i] = getStack(getStackSize() - count + i);
      }
      return List.of(values);
    }

    @Override
    public Frame<Sources> init(Frame<? extends Sources> frame) {
      held = ((LockingFrame) frame).held;
      return super.init(frame);
    }

    @Override
    public void execute(AbstractInsnNode insn, Interpreter<Sources> tracker)
        throws AnalyzerException {
      super.execute(insn, tracker);
      int step = stepAt[method.instructions.indexOf(insn)];
      if (step >= 0 && kinds.get(step) == Kind.LOCK && !held.contains(step)) {
        held = new ArrayList<>(held);
        held.add(step);
      } else if (step >= 0 && kinds.get(step) == Kind.UNLOCK && !held.isEmpty()) {
        held = List.copyOf(held.subList(0, held.size() - 1));
      }
    }

    @Override
    public boolean merge(Frame<? extends Sources> frame, Interpreter<Sources> tracker)
        throws AnalyzerException {
      boolean changed = super.merge(frame, tracker);
      if (((LockingFrame) frame).held.size() <= held.size()) {
        return changed;
      }
      held = ((LockingFrame) frame).held;
      return true;
    }
  }
}
