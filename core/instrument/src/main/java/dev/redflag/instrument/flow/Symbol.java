package dev.redflag.instrument.flow;

import java.util.List;
import java.util.Objects;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.MultiANewArrayInsnNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.Interpreter;
import org.objectweb.asm.tree.analysis.Value;

/**
 * A value as the present content of a local variable plus a constant, as a constant, or unknown.
 *
 * @param size slots that it takes
 * @param variable the variable; {@link #CONSTANT} or {@link #UNKNOWN} for none
 * @param plus what is added to it, or the constant
 * @param load where an unknown reference was loaded from a field or an array; else null
 * @param terms for an unknown sum, one bit for each variable below 64 that was added into it
 */
public record Symbol(int size, int variable, int plus, Load load, long terms) implements Value {
  /**
   * A reference that was loaded from a field or an array.
   *
   * @param insn the instruction
   * @param base the object or array; null for a static field
   * @param index the element; null for a field
   */
  public record Load(AbstractInsnNode insn, Symbol base, Symbol index) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Load load
          && insn == load.insn
          && Objects.equals(base, load.base)
          && Objects.equals(index, load.index);
    }

    @Override
    public int hashCode() {
      return Objects.hashCode(insn) * 31 + Objects.hashCode(base);
    }
  }

  public Symbol(int size, int variable, int plus, Load load) {
    this(size, variable, plus, load, 0);
  }

  Symbol(int size, int variable, int plus) {
    this(size, variable, plus, null);
  }

  public static final int UNKNOWN = -1;
  public static final int CONSTANT = -2;

  private static final Symbol NARROW = new Symbol(1, UNKNOWN, 0);
  private static final Symbol WIDE = new Symbol(2, UNKNOWN, 0);

  @Override
  public int getSize() {
    return size;
  }

  // Written out: what a record is given goes by method handles, slowly until C2 has compiled it.
  @Override
  public boolean equals(Object other) {
    return other == this
        || other instanceof Symbol s
            && size == s.size
            && variable == s.variable
            && plus == s.plus
            && terms == s.terms
            && Objects.equals(load, s.load);
  }

  @Override
  public int hashCode() {
    return (variable * 31 + plus) * 31 + Objects.hashCode(load);
  }

  /**
   * Returns whether the value was computed by adding something to a variable. That is only a hint,
   * because the variable may have changed since.
   */
  public boolean hasTerm(int local) {
    return variable == local || (local < Long.SIZE && (terms & (1L << local)) != 0);
  }

  private long allTerms() {
    return variable >= 0 && variable < Long.SIZE ? 1L << variable : terms;
  }

  private static Symbol unknown(int size) {
    return size == 2 ? WIDE : NARROW;
  }

  private static Symbol constant(int value) {
    return new Symbol(1, CONSTANT, value);
  }

  /** Returns the operand stacks of a method, as {@link StackFlow#analyze} does. */
  public static OperandStack<Symbol>[] analyze(String owner, MethodNode method)
      throws AnalyzerException {
    return StackFlow.analyze(
        owner, method, new Reader(), new Symbols(method.maxLocals, method.maxStack));
  }

  /** A frame in which every variable holds itself, and the stack follows what is stored. */
  static final class Symbols extends Frame<Symbol> {
    Symbols(int locals, int stack) {
      super(locals, stack);
    }

    @Override
    public void execute(AbstractInsnNode insn, Interpreter<Symbol> interpreter)
        throws AnalyzerException {
      if (insn instanceof MethodInsnNode call) {
        call(call);
        return;
      }
      super.execute(insn, interpreter);
      if (insn instanceof IincInsnNode increment) {
        shift(increment.var, increment.incr);
      } else if (insn instanceof VarInsnNode store
          && store.getOpcode() >= Opcodes.ISTORE
          && store.getOpcode() <= Opcodes.ASTORE) {
        int size = getLocal(store.var).size;
        forget(store.var);
        if (size == 2) {
          forget(store.var + 1);
        }
        setLocal(store.var, new Symbol(size, store.var, 0));
      }
    }

    /** The result is unknown, so the arguments need not be collected as ASM would do. */
    private void call(MethodInsnNode call) {
      int receivers = call.getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1;
      for (int i = Type.getArgumentCount(call.desc) + receivers; i > 0; i--) {
        pop();
      }
      if (!call.desc.endsWith(")V")) {
        push(call.desc.endsWith(")J") || call.desc.endsWith(")D") ? WIDE : NARROW);
      }
    }

    /** What stands on the stack was made of a lesser content of the variable. */
    private void shift(int variable, int by) {
      for (int i = 0; i < getStackSize(); i++) {
        Symbol s = getStack(i);
        if (s.variable == variable) {
          setStack(i, new Symbol(s.size, variable, s.plus - by));
        }
      }
      setLocal(variable, new Symbol(1, variable, 0));
    }

    private void forget(int variable) {
      for (int i = 0; i < getStackSize(); i++) {
        if (getStack(i).variable == variable) {
          setStack(i, unknown(getStack(i).size));
        }
      }
    }
  }

  /** Makes the values. */
  private static final class Reader extends Interpreter<Symbol> {
    /** Knows the size of an operation's result without its operands. */
    private static final BasicInterpreter SIZES = new BasicInterpreter();

    Reader() {
      super(Opcodes.ASM9);
    }

    @Override
    public Symbol newValue(Type type) {
      return type == Type.VOID_TYPE ? null : unknown(type == null ? 1 : type.getSize());
    }

    @Override
    public Symbol newParameterValue(boolean isInstanceMethod, int local, Type type) {
      return new Symbol(type.getSize(), local, 0);
    }

    @Override
    public Symbol newOperation(AbstractInsnNode insn) {
      int opcode = insn.getOpcode();
      if (opcode >= Opcodes.ICONST_M1 && opcode <= Opcodes.ICONST_5) {
        return constant(opcode - Opcodes.ICONST_0);
      }
      if (opcode == Opcodes.BIPUSH || opcode == Opcodes.SIPUSH) {
        return constant(((IntInsnNode) insn).operand);
      }
      if (insn instanceof LdcInsnNode constant) {
        if (constant.cst instanceof Integer value) {
          return constant(value);
        }
        return unknown(constant.cst instanceof Long || constant.cst instanceof Double ? 2 : 1);
      }
      boolean wide = opcode >= Opcodes.LCONST_0 && opcode <= Opcodes.LCONST_1;
      wide |= opcode == Opcodes.DCONST_0 || opcode == Opcodes.DCONST_1;
      if (insn instanceof FieldInsnNode field) {
        return loaded(field, null);
      }
      return unknown(wide ? 2 : 1);
    }

    /** A variable that was merged from others holds itself nevertheless. */
    @Override
    public Symbol copyOperation(AbstractInsnNode insn, Symbol value) {
      return insn.getOpcode() >= Opcodes.ILOAD && insn.getOpcode() <= Opcodes.ALOAD
          ? new Symbol(value.size, ((VarInsnNode) insn).var, 0)
          : value;
    }

    @Override
    public Symbol unaryOperation(AbstractInsnNode insn, Symbol value) throws AnalyzerException {
      if (insn.getOpcode() == Opcodes.GETFIELD) {
        return loaded((FieldInsnNode) insn, value);
      }
      return insn.getOpcode() >= Opcodes.NEWARRAY
          ? NARROW
          : sized(SIZES.unaryOperation(insn, null));
    }

    private static Symbol sized(BasicValue result) {
      return result == null ? null : unknown(result.getSize());
    }

    private static Symbol loaded(FieldInsnNode field, Symbol base) {
      return switch (field.desc.charAt(0)) {
        case 'L', '[' -> new Symbol(1, UNKNOWN, 0, new Load(field, base, null));
        case 'J', 'D' -> WIDE;
        default -> NARROW;
      };
    }

    @Override
    public Symbol binaryOperation(AbstractInsnNode insn, Symbol a, Symbol b)
        throws AnalyzerException {
      int opcode = insn.getOpcode();
      if (opcode == Opcodes.AALOAD) {
        return new Symbol(1, UNKNOWN, 0, new Load(insn, a, b));
      }
      if (opcode == Opcodes.IADD && a.variable == CONSTANT && b.variable != CONSTANT) {
        return sum(b, a.plus);
      }
      if (opcode == Opcodes.IADD && b.variable == CONSTANT) {
        return sum(a, b.plus);
      }
      if (opcode == Opcodes.ISUB && b.variable == CONSTANT) {
        return sum(a, -b.plus);
      }
      if (opcode == Opcodes.IADD) {
        return unknownSum(a.allTerms() | b.allTerms(), a.plus + b.plus);
      }
      if (opcode == Opcodes.ISUB) {
        return unknownSum(a.allTerms(), a.plus - b.plus);
      }
      return sized(SIZES.binaryOperation(insn, null, null));
    }

    private static Symbol sum(Symbol value, int plus) {
      return value.variable == UNKNOWN
          ? unknownSum(value.terms, value.plus + plus)
          : new Symbol(1, value.variable, value.plus + plus);
    }

    private static Symbol unknownSum(long terms, int plus) {
      return terms == 0 ? NARROW : new Symbol(1, UNKNOWN, plus, null, terms);
    }

    @Override
    public Symbol ternaryOperation(AbstractInsnNode insn, Symbol a, Symbol b, Symbol c) {
      return null;
    }

    @Override
    public Symbol naryOperation(AbstractInsnNode insn, List<? extends Symbol> values) {
      if (insn instanceof MultiANewArrayInsnNode) {
        return NARROW;
      }
      Type returned =
          insn instanceof MethodInsnNode call
              ? Type.getReturnType(call.desc)
              : Type.getReturnType(((InvokeDynamicInsnNode) insn).desc);
      return newValue(returned);
    }

    @Override
    public void returnOperation(AbstractInsnNode insn, Symbol value, Symbol expected) {}

    @Override
    public Symbol merge(Symbol a, Symbol b) {
      return a.equals(b) ? a : unknown(Math.min(a.size, b.size));
    }
  }
}
