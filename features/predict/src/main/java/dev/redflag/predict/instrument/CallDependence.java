package dev.redflag.predict.instrument;

import dev.redflag.instrument.pipeline.MethodCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/** Finds out which calls of a method depend on the result of an earlier call. */
@NullMarked
final class CallDependence {
  private final AbstractInsnNode[] code;
  private final List<Set<Integer>> successors = new ArrayList<>();
  private final Frame<SourceValue>[] frames;

  /** By check. A long method can pair each check with hundreds of acts. */
  private final Map<Integer, List<List<BitSet>>> branches = new HashMap<>();

  /**
   * Analyzes a method .
   *
   * @param checks the calls whose results are followed through all computations
   */
  CallDependence(MethodCode method, Set<AbstractInsnNode> checks) throws AnalyzerException {
    code = method.original;
    for (int i = 0; i < code.length; i++) {
      successors.add(new HashSet<>(2));
    }
    frames =
        new Analyzer<>(new Origins(checks)) {
          @Override
          protected void newControlFlowEdge(int from, int to) {
            successors.get(from).add(to);
          }
        }.analyze(method.owner.name, method.method);
  }

  /**
   * A value's sources are the call that created it, and the checks that it derives from. All other
   * instructions count as one source, so that the analysis of a loop ends sooner.
   */
  private static final class Origins extends SourceInterpreter {
    private static final AbstractInsnNode NO_CALL = new InsnNode(Opcodes.NOP);
    private static final List<SourceValue> NO_CALL_BY_SIZE =
        List.of(
            new SourceValue(0, NO_CALL), new SourceValue(1, NO_CALL), new SourceValue(2, NO_CALL));

    private final Set<AbstractInsnNode> checks;

    Origins(Set<AbstractInsnNode> checks) {
      super(Opcodes.ASM9);
      this.checks = checks;
    }

    private SourceValue derive(SourceValue result, List<? extends SourceValue> operands) {
      Set<AbstractInsnNode> sources = null;
      for (SourceValue operand : operands) {
        for (AbstractInsnNode source : operand.insns) {
          if (source instanceof MethodInsnNode && checks.contains(source)) {
            sources = sources == null ? new HashSet<>(result.insns) : sources;
            sources.add(source);
          }
        }
      }
      return sources == null ? result : new SourceValue(result.size, sources);
    }

    private static SourceValue noCall(SourceValue result) {
      return NO_CALL_BY_SIZE.get(result.size);
    }

    @Override
    public SourceValue newOperation(AbstractInsnNode insn) {
      return noCall(super.newOperation(insn));
    }

    @Override
    public SourceValue copyOperation(AbstractInsnNode insn, SourceValue value) {
      return value;
    }

    @Override
    public SourceValue unaryOperation(AbstractInsnNode insn, SourceValue value) {
      return insn.getOpcode() == Opcodes.CHECKCAST
          ? value
          : derive(noCall(super.unaryOperation(insn, value)), List.of(value));
    }

    @Override
    public SourceValue binaryOperation(AbstractInsnNode insn, SourceValue left, SourceValue right) {
      return derive(noCall(super.binaryOperation(insn, left, right)), List.of(left, right));
    }

    @Override
    public SourceValue naryOperation(AbstractInsnNode insn, List<? extends SourceValue> values) {
      return derive(super.naryOperation(insn, values), values);
    }
  }

  private boolean usesResult(int user, int operands, int producer) {
    Frame<SourceValue> frame = frames[user];
    for (int i = 1; frame != null && i <= operands; i++) {
      if (frame.getStack(frame.getStackSize() - i).insns.contains(code[producer])) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether an argument of a call derives from the result of a check. */
  boolean passesResult(int check, int act) {
    return usesResult(act, Type.getArgumentTypes(((MethodInsnNode) code[act]).desc).length, check);
  }

  /** Returns whether the method tests the result of a call for null. */
  boolean testsForNull(int call) {
    return IntStream.range(0, code.length)
        .anyMatch(
            i ->
                (code[i].getOpcode() == Opcodes.IFNULL || code[i].getOpcode() == Opcodes.IFNONNULL)
                    && usesResult(i, 1, call));
  }

  /**
   * Returns the instructions that run only on the side of a branch on the check that leads to the
   * act, or null if no such branch decides about the act.
   *
   * @param inLoops whether a check counts that is the condition of a loop
   */
  @Nullable BitSet guardedCode(int check, int act, boolean inLoops) {
    for (List<BitSet> sides : branches.computeIfAbsent(check, this::branchesOn)) {
      BitSet taken = sides.get(sides.get(0).get(act) ? 0 : 1);
      BitSet other = sides.get(sides.get(0).get(act) ? 1 : 0);
      if (!taken.get(act) || other.get(act)) {
        continue;
      }
      boolean waits =
          other.get(check) && other.stream().noneMatch(i -> successors.get(i).isEmpty());
      boolean repeats = taken.get(check) && !other.get(check);
      if (inLoops || !(waits || repeats)) {
        BitSet guarded = (BitSet) taken.clone();
        guarded.andNot(other);
        return guarded;
      }
    }
    return null;
  }

  /**
   * Returns, for each branch on the result of a check, the instructions that its two sides reach.
   */
  private List<List<BitSet>> branchesOn(int check) {
    List<List<BitSet>> found = new ArrayList<>();
    for (int branch = 0; branch < code.length; branch++) {
      int opcode = code[branch].getOpcode();
      int operands = (opcode >= Opcodes.IF_ICMPEQ && opcode <= Opcodes.IF_ACMPNE) ? 2 : 1;
      if (code[branch] instanceof JumpInsnNode
          && successors.get(branch).size() == 2
          && usesResult(branch, operands, check)) {
        found.add(
            successors.get(branch).stream()
                .map(start -> reachable(start, i -> i == check))
                .toList());
      }
    }
    return found;
  }

  /**
   * Returns the instructions that can follow one, up to and including those that stop the search.
   */
  private BitSet reachable(int start, java.util.function.IntPredicate stops) {
    BitSet seen = new BitSet();
    Deque<Integer> open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      int next = open.pop();
      if (!seen.get(next)) {
        seen.set(next);
        if (!stops.test(next)) {
          open.addAll(successors.get(next));
        }
      }
    }
    return seen;
  }

  /**
   * Returns whether every path from a check to an act releases a lock that was held at the check.
   */
  boolean releasesLockBetween(int check, int act) {
    BitSet inside = reachable(check, i -> releasesLock(code[i]) || takesLock(code[i]));
    return !inside.get(act)
        && inside.stream()
            .noneMatch(i -> takesLock(code[i]) && reachable(i, k -> k == check).get(act));
  }

  private static boolean releasesLock(AbstractInsnNode insn) {
    return insn.getOpcode() == Opcodes.MONITOREXIT
        || (insn instanceof MethodInsnNode call && call.name.equals("unlock"));
  }

  private static boolean takesLock(AbstractInsnNode insn) {
    return insn.getOpcode() == Opcodes.MONITORENTER
        || (insn instanceof MethodInsnNode call && LockCalls.takesLock(call));
  }

  /** Returns whether guarded code does nothing visible but store a value that a call computes. */
  boolean onlyStoresComputedValue(BitSet guarded, int act) {
    Frame<SourceValue> frame = frames[act];
    Set<AbstractInsnNode> sources = frame.getStack(frame.getStackSize() - 1).insns;
    boolean computed =
        !sources.isEmpty()
            && sources.stream()
                .allMatch(
                    source ->
                        source instanceof InvokeDynamicInsnNode
                            || (source instanceof MethodInsnNode call
                                && !call.name.equals("valueOf")));
    return computed && guarded.stream().noneMatch(i -> i != act && hasEffect(code[i]));
  }

  private static boolean hasEffect(AbstractInsnNode insn) {
    if (insn instanceof MethodInsnNode call) {
      return !call.name.equals("<init>")
          && !call.name.equals("sleep")
          && !call.name.equals("parkNanos")
          && (call.desc.endsWith(")V")
              || ContainerMethods.effectOf(call) != ContainerMethods.Effect.NONE);
    }
    return insn.getOpcode() == Opcodes.PUTFIELD || insn.getOpcode() == Opcodes.PUTSTATIC;
  }
}
