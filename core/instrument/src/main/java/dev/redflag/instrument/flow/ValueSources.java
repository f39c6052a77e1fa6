package dev.redflag.instrument.flow;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceValue;

/** The {@link Producers} of the operands of each instruction of a method. */
@NullMarked
public final class ValueSources {
  /** An edge of the control flow graph, between instruction numbers. */
  public record Edge(int from, int to, boolean exceptional) {}

  private final InsnList code;
  private final Frame<SourceValue>[] frames;

  private ValueSources(MethodNode method, Frame<SourceValue>[] frames) {
    this.code = method.instructions;
    this.frames = frames;
  }

  /** Analyzes a method of the class {@code owner}. */
  public static ValueSources of(String owner, MethodNode method) throws AnalyzerException {
    return new ValueSources(method, new Analyzer<>(new Producers()).analyze(owner, method));
  }

  /** Analyzes a method of the class {@code owner}, and adds its control flow to {@code edges}. */
  public static ValueSources of(
      String owner, MethodNode method, Producers interpreter, Set<Edge> edges)
      throws AnalyzerException {
    Analyzer<SourceValue> analyzer =
        new Analyzer<>(interpreter) {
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
    return new ValueSources(method, analyzer.analyze(owner, method));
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

  /** Returns the producers of one operand, where depth 0 is the top. Dead code has none. */
  public Set<AbstractInsnNode> operand(AbstractInsnNode insn, int depth) {
    Frame<SourceValue> frame = frames[code.indexOf(insn)];
    return frame == null ? Set.of() : frame.getStack(frame.getStackSize() - 1 - depth).insns;
  }

  /** Returns the producer of one operand if there is exactly one, where depth 0 is the top. */
  public @Nullable AbstractInsnNode onlyProducer(AbstractInsnNode insn, int depth) {
    Set<AbstractInsnNode> producers = operand(insn, depth);
    return producers.size() == 1 ? producers.iterator().next() : null;
  }
}
