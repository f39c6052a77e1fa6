package dev.redflag.instrument.mode.escape;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * Finds the instructions with which a method fills a new array or collection before it lets any
 * other code have it. These objects have no mark, but they are certain to be local there.
 */
@NullMarked
final class FreshContainers extends SourceInterpreter {
  private static final Set<String> COLLECTIONS =
      Set.of(
          "java/util/ArrayList",
          "java/util/HashMap",
          "java/util/HashSet",
          "java/util/LinkedHashMap",
          "java/util/LinkedHashSet",
          "java/util/TreeMap",
          "java/util/TreeSet");

  /** Their methods that access only the receiver, and do not publish it. */
  private static final Set<String> FILLING = Set.of("add", "put");

  /** The instructions that may produce the array or receiver of each filling instruction. */
  private final Map<AbstractInsnNode, Set<AbstractInsnNode>> targets = new HashMap<>();

  /** The instructions that may publish the result of each instruction. */
  private final Map<AbstractInsnNode, Set<AbstractInsnNode>> escapes = new HashMap<>();

  private final Map<Integer, Set<Integer>> successors = new HashMap<>();

  private FreshContainers() {
    super(Opcodes.ASM9);
  }

  /** Returns the filling instructions of a method that has not been instrumented yet. */
  static Set<AbstractInsnNode> fillsIn(MethodNode method, String owner) {
    FreshContainers uses = new FreshContainers();
    try {
      new Analyzer<>(uses) {
        @Override
        protected void newControlFlowEdge(int from, int to) {
          uses.successors.computeIfAbsent(from, key -> new HashSet<>()).add(to);
        }

        @Override
        protected boolean newControlFlowExceptionEdge(int from, int to) {
          newControlFlowEdge(from, to);
          return true;
        }
      }.analyze(owner, method);
    } catch (AnalyzerException e) {
      return Set.of(); // The verifier will reject the class.
    }
    return uses.fills(method.instructions);
  }

  private Set<AbstractInsnNode> fills(InsnList code) {
    Map<AbstractInsnNode, BitSet> published = new HashMap<>();
    Set<AbstractInsnNode> fills = new HashSet<>();
    targets.forEach(
        (insn, producers) -> {
          if (producers.size() == 1 && isAllocation(producers.iterator().next())) {
            BitSet late =
                published.computeIfAbsent(producers.iterator().next(), at -> afterEscape(at, code));
            if (!late.get(code.indexOf(insn))) {
              fills.add(insn);
            }
          }
        });
    return fills;
  }

  /** Returns the instructions that may publish an allocation's objects, or run after that. */
  private BitSet afterEscape(AbstractInsnNode allocation, InsnList code) {
    BitSet reached = new BitSet();
    ArrayDeque<Integer> work = new ArrayDeque<>();
    escapes.getOrDefault(allocation, Set.of()).forEach(insn -> work.add(code.indexOf(insn)));
    while (!work.isEmpty()) {
      int at = work.remove();
      if (!reached.get(at)) {
        reached.set(at);
        work.addAll(successors.getOrDefault(at, Set.of()));
      }
    }
    return reached;
  }

  private static boolean isAllocation(AbstractInsnNode insn) {
    return insn.getOpcode() == Opcodes.NEWARRAY
        || insn.getOpcode() == Opcodes.ANEWARRAY
        || (insn.getOpcode() == Opcodes.NEW && COLLECTIONS.contains(((TypeInsnNode) insn).desc));
  }

  private void addEscape(AbstractInsnNode insn, SourceValue value) {
    value.insns.forEach(from -> escapes.computeIfAbsent(from, key -> new HashSet<>()).add(insn));
  }

  /** A parameter needs a producer, so that it remains visible when it merges with an allocation. */
  @Override
  public SourceValue newParameterValue(boolean isInstanceMethod, int local, Type type) {
    return new SourceValue(type.getSize(), new InsnNode(Opcodes.NOP));
  }

  @Override
  public SourceValue newExceptionValue(
      TryCatchBlockNode block, Frame<SourceValue> frame, Type type) {
    return new SourceValue(1, block.handler);
  }

  @Override
  public SourceValue copyOperation(AbstractInsnNode insn, SourceValue value) {
    return value;
  }

  @Override
  public SourceValue unaryOperation(AbstractInsnNode insn, SourceValue value) {
    if (insn.getOpcode() != Opcodes.ARRAYLENGTH) {
      addEscape(insn, value);
    }
    return super.unaryOperation(insn, value);
  }

  @Override
  public SourceValue binaryOperation(AbstractInsnNode insn, SourceValue first, SourceValue second) {
    addEscape(insn, second); // The first operand of a binary instruction is never stored.
    return super.binaryOperation(insn, first, second);
  }

  @Override
  public SourceValue ternaryOperation(
      AbstractInsnNode store, SourceValue array, SourceValue index, SourceValue value) {
    targets.put(store, array.insns);
    addEscape(store, value);
    return super.ternaryOperation(store, array, index, value);
  }

  @Override
  public SourceValue naryOperation(AbstractInsnNode insn, List<? extends SourceValue> values) {
    int firstEscaping = 0;
    if (insn instanceof MethodInsnNode call && call.getOpcode() != Opcodes.INVOKESTATIC) {
      if (FILLING.contains(call.name)) {
        targets.put(call, values.get(0).insns);
      }
      firstEscaping = FILLING.contains(call.name) || call.name.equals("<init>") ? 1 : 0;
    }
    values.subList(firstEscaping, values.size()).forEach(value -> addEscape(insn, value));
    return super.naryOperation(insn, values);
  }
}
