package dev.redflag.production.instrument.escape;

import dev.redflag.happensbefore.JdkFact;
import dev.redflag.instrument.flow.Producers;
import dev.redflag.instrument.flow.ValueSources;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Collections;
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
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * Finds the accesses that a method makes to a new object before it lets any other code have it. The
 * object is certain to be local there, even if it has no mark.
 */
@NullMarked
final class FreshAccesses extends Producers {

  /** Their methods that access only the receiver, and do not publish it. */
  private static final Set<String> FILLING = Set.of("add", "put");

  /** Stands for the allocation of the object that a constructor initializes. */
  private final AbstractInsnNode self = new InsnNode(Opcodes.NOP);

  /** Whether the fresh object is {@code this}, and not the arrays and collections. */
  private final boolean ofThis;

  /** The instructions that may produce the object of each access. */
  private final Map<AbstractInsnNode, Set<AbstractInsnNode>> targets = new HashMap<>();

  /** The instructions that may publish the result of each instruction. */
  private final Map<AbstractInsnNode, Set<AbstractInsnNode>> escapes = new HashMap<>();

  private final Map<Integer, Set<Integer>> successors = new HashMap<>();

  private FreshAccesses(boolean ofThis) {
    this.ofThis = ofThis;
  }

  /** Returns the instructions that fill a fresh array or collection, in uninstrumented code. */
  static Set<AbstractInsnNode> ofContainers(MethodNode method, String owner) {
    return new FreshAccesses(false).find(method, owner);
  }

  /**
   * Returns the accesses of an uninstrumented constructor to the fields of a fresh {@code this}.
   * The constructor must call that of {@code Object}, which does not publish the object.
   */
  static Set<AbstractInsnNode> ofThis(MethodNode constructor, String owner) {
    return new FreshAccesses(true).find(constructor, owner);
  }

  private Set<AbstractInsnNode> find(MethodNode method, String owner) {
    Set<ValueSources.Edge> edges = new HashSet<>();
    try {
      ValueSources.of(owner, method, this, edges);
    } catch (AnalyzerException e) {
      return Set.of(); // The verifier will reject the class.
    }
    edges.forEach(e -> successors.computeIfAbsent(e.from(), key -> new HashSet<>()).add(e.to()));
    InsnList code = method.instructions;
    Map<AbstractInsnNode, BitSet> published = new HashMap<>();
    Set<AbstractInsnNode> fresh = new HashSet<>();
    targets.forEach(
        (insn, producers) -> {
          if (producers.size() == 1 && isAllocation(producers.iterator().next())) {
            BitSet late =
                published.computeIfAbsent(producers.iterator().next(), at -> afterEscape(at, code));
            if (!late.get(code.indexOf(insn))) {
              fresh.add(insn);
            }
          }
        });
    return Collections.unmodifiableSet(fresh);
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

  private boolean isAllocation(AbstractInsnNode insn) {
    if (ofThis) {
      return insn.equals(self);
    }
    return insn.getOpcode() == Opcodes.NEWARRAY
        || insn.getOpcode() == Opcodes.ANEWARRAY
        || (insn.getOpcode() == Opcodes.NEW
            && JdkFact.FRESH_COLLECTION.holdsFor(((TypeInsnNode) insn).desc));
  }

  private void addEscape(AbstractInsnNode insn, SourceValue value) {
    value.insns.forEach(from -> escapes.computeIfAbsent(from, key -> new HashSet<>()).add(insn));
  }

  @Override
  public SourceValue newParameterValue(boolean isInstanceMethod, int local, Type type) {
    return (isInstanceMethod && local == 0)
        ? new SourceValue(1, self)
        : super.newParameterValue(isInstanceMethod, local, type);
  }

  @Override
  public SourceValue unaryOperation(AbstractInsnNode insn, SourceValue value) {
    switch (insn.getOpcode()) {
      case Opcodes.GETFIELD -> targets.put(insn, value.insns);
      case Opcodes.ARRAYLENGTH, Opcodes.INSTANCEOF, Opcodes.IFNULL, Opcodes.IFNONNULL -> {}
      case Opcodes.MONITORENTER, Opcodes.MONITOREXIT -> {}
      default -> addEscape(insn, value); // The result of a cast is not followed.
    }
    return super.unaryOperation(insn, value);
  }

  @Override
  public SourceValue binaryOperation(AbstractInsnNode insn, SourceValue first, SourceValue second) {
    if (insn.getOpcode() == Opcodes.PUTFIELD) { // No other binary instruction stores an operand.
      targets.put(insn, first.insns);
      addEscape(insn, second);
    }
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
      boolean fills = !ofThis && FILLING.contains(call.name);
      if (fills) {
        targets.put(call, values.get(0).insns);
      }
      firstEscaping = (fills || call.name.equals("<init>")) ? 1 : 0;
    }
    values.subList(firstEscaping, values.size()).forEach(value -> addEscape(insn, value));
    return super.naryOperation(insn, values);
  }
}
