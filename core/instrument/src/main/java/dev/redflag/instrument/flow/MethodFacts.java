package dev.redflag.instrument.flow;

import dev.redflag.happensbefore.HiddenState;
import java.util.Collections;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/**
 * The facts about an uninstrumented method that correct instrumentation depends on. They are
 * computed for every method, whichever optimizations are enabled.
 */
@NullMarked
public final class MethodFacts {
  /** The method. The emitters later modify it in place. */
  public final MethodNode method;

  /** The instructions before instrumentation. Callers must not modify the array. */
  public final AbstractInsnNode[] original;

  /** Whether the method was read with expanded stack map frames. */
  public final boolean expanded;

  /** Instructions that can have no hook: they use an uninitialized object or are unreachable. */
  public final Set<AbstractInsnNode> barred;

  /** The calls that a constructor makes before its object is initialized. */
  public final Prologue prologue;

  /** Stores that a coverage tool makes to its own probe arrays. */
  public final Set<AbstractInsnNode> probes;

  /** The original instructions without those probes, in which idioms are contiguous. */
  public final AbstractInsnNode[] withoutProbes;

  private final String owner;
  private @Nullable OperandStack<Symbol> @Nullable [] symbols;
  private boolean @Nullable [] inLoops;
  private boolean @Nullable [] joins;
  private boolean symbolsComputed;

  /** Analyzes a method of the class with the internal name {@code owner}. */
  public MethodFacts(String owner, MethodNode method, boolean expanded, HiddenState hidden) {
    this.owner = owner;
    this.method = method;
    this.original = method.instructions.toArray();
    this.expanded = expanded;
    Set<AbstractInsnNode> uses = Uninitialized.uses(method, owner);
    this.barred = uses == null ? Collections.emptySet() : uses;
    this.prologue = Prologue.of(method, owner);
    this.probes = ProbeStores.find(original, hidden);
    this.withoutProbes = ProbeStores.without(probes, original);
  }

  public boolean isStatic() {
    return (method.access & Opcodes.ACC_STATIC) != 0;
  }

  public boolean isSynchronized() {
    return (method.access & Opcodes.ACC_SYNCHRONIZED) != 0;
  }

  public boolean isConstructor() {
    return method.name.equals("<init>");
  }

  public boolean isInitializer() {
    return method.name.equals("<clinit>");
  }

  /** Whether local 0 fails to hold {@code this} somewhere in the method. */
  public boolean losesThis() {
    return Instructions.losesThis(method);
  }

  /**
   * Returns the symbolic values before each original instruction, or null if the analysis fails.
   * They are computed on the first call, which must precede any change to the method.
   */
  public @Nullable OperandStack<Symbol> @Nullable [] symbols() {
    if (!symbolsComputed) {
      symbolsComputed = true;
      try {
        symbols = Symbol.analyze(owner, method);
      } catch (AnalyzerException | RuntimeException e) {
        symbols = null;
      }
    }
    return symbols;
  }

  /**
   * Marks the original nodes that lie in a loop. The first call must precede any change to the
   * method, and callers must not modify the array.
   */
  public boolean[] inLoops() {
    if (inLoops == null) {
      inLoops = Instructions.inLoops(method.instructions);
    }
    return inLoops;
  }

  /**
   * Marks the original nodes that are jump targets or handlers. The first call must precede any
   * change to the method, and callers must not modify the array.
   */
  public boolean[] joins() {
    if (joins == null) {
      joins = Instructions.joins(method, original);
    }
    return joins;
  }

  /** Returns the position of a node in {@link #original}, as long as the method is unchanged. */
  public int indexOf(AbstractInsnNode node) {
    return method.instructions.indexOf(node);
  }

  /** Whether the method has a backward jump. The first call must precede any change to it. */
  public boolean hasLoop() {
    for (boolean inLoop : inLoops()) {
      if (inLoop) {
        return true;
      }
    }
    return false;
  }
}
