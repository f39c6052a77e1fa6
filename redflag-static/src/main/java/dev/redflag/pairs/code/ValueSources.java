package dev.redflag.pairs.code;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * The instructions that produce the operands of each instruction of a method, followed through
 * local variables. A cast produces a new value. A parameter is produced by a load instruction that
 * is not part of the method.
 */
@NullMarked
public final class ValueSources {
  /** An edge of the control flow graph, between instruction numbers. */
  public record Edge(int from, int to, boolean exceptional) {}

  private final Frame<SourceValue>[] frames;

  private ValueSources(Frame<SourceValue>[] frames) {
    this.frames = frames;
  }

  /** Analyzes a method of the class {@code owner}. */
  public static ValueSources of(String owner, MethodNode method) throws AnalyzerException {
    return new ValueSources(new Analyzer<>(new Producers()).analyze(owner, method));
  }

  /** Analyzes a method of the class {@code owner}, and adds its control flow to {@code edges}. */
  public static ValueSources of(String owner, MethodNode method, Set<Edge> edges)
      throws AnalyzerException {
    Analyzer<SourceValue> analyzer =
        new Analyzer<>(new Producers()) {
          @Override
          protected void newControlFlowEdge(int from, int to) {
            edges.add(new Edge(from, to, false));
          }

          @Override
          protected boolean newControlFlowExceptionEdge(int from, int to) {
            edges.add(new Edge(from, to, true));
            return true;
          }
        };
    return new ValueSources(analyzer.analyze(owner, method));
  }

  /** Whether the instruction with this number can execute. */
  public boolean isReachable(int at) {
    return frames[at] != null;
  }

  /** Returns the producers of the top {@code count} operands of an instruction, deepest first. */
  public List<Set<AbstractInsnNode>> operands(int at, int count) {
    List<Set<AbstractInsnNode>> operands = new ArrayList<>();
    for (int i = count; i > 0; i--) {
      operands.add(frames[at].getStack(frames[at].getStackSize() - i).insns);
    }
    return operands;
  }

  private static final class Producers extends Origins {
    @Override
    public SourceValue unaryOperation(AbstractInsnNode insn, SourceValue value) {
      return insn.getOpcode() == Opcodes.CHECKCAST
          ? new SourceValue(1, insn)
          : super.unaryOperation(insn, value);
    }
  }
}
