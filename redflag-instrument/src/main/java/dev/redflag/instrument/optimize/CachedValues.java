package dev.redflag.instrument.optimize;

import dev.redflag.instrument.classfile.ClassContext;
import dev.redflag.instrument.classfile.ClassShape;
import dev.redflag.instrument.classfile.FieldKind;
import dev.redflag.instrument.config.Optimization;
import dev.redflag.instrument.config.Pruning;
import dev.redflag.instrument.flow.Elements;
import dev.redflag.instrument.flow.MethodFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * The values that a method keeps in extra locals, so that its hooks need not look them up.
 *
 * @param thread whether the method keeps the thread state. That pays off if it has a loop, a
 *     monitor or several accesses.
 * @param arrayShadows the array accesses in loops that each keep the shadow of the array that they
 *     accessed last. A shadow does not keep its array alive.
 */
@NullMarked
public record CachedValues(boolean thread, List<AbstractInsnNode> arrayShadows) {
  static final CachedValues NONE = new CachedValues(false, List.of());

  /** The number of accesses outside loops at which the thread state is worth a local. */
  private static final int MIN_ACCESSES = 2;

  public CachedValues {
    arrayShadows = List.copyOf(arrayShadows);
  }

  /**
   * Chooses the values for a method.
   *
   * @param withoutHook instructions that get no hook of their own
   * @param required whether another optimization needs the thread state in a local
   */
  static CachedValues choose(
      ClassContext context,
      MethodFacts facts,
      Pruning pruning,
      Set<AbstractInsnNode> withoutHook,
      FieldArrayPlan fieldArrays,
      boolean required) {
    AbstractInsnNode[] code = facts.original;
    boolean[] inLoop = facts.inLoops();
    boolean callsInPlace = pruning.has(Optimization.CALLS_IN_PLACE);
    boolean worthwhile = required || (callsInPlace && facts.isSynchronized());
    List<Integer> elementsInLoops = new ArrayList<>();
    int accesses = 0;
    for (int i = 0; i < code.length; i++) {
      AbstractInsnNode insn = code[i];
      if (!mayHaveHook(insn.getOpcode()) || withoutHook.contains(insn)) {
        continue;
      }
      boolean usesThread = false;
      if (insn instanceof FieldInsnNode field) {
        usesThread = usesThread(context, facts, field);
      } else if (insn instanceof MethodInsnNode call) {
        // The receiver is most likely a collection, whose calls have hooks too.
        usesThread =
            callsInPlace
                && call.owner.startsWith("java/util/")
                && call.getOpcode() != Opcodes.INVOKESTATIC;
      } else if (Elements.isAccess(insn.getOpcode())) {
        usesThread = true;
        if (inLoop[i] && fieldArrays.loadFor(insn) == null) {
          elementsInLoops.add(i);
        }
      } else if (insn.getOpcode() == Opcodes.MONITORENTER) {
        worthwhile |= callsInPlace;
      }
      if (usesThread) {
        accesses++;
        worthwhile |= inLoop[i];
      }
    }
    return worthwhile || accesses >= MIN_ACCESSES
        ? new CachedValues(true, ArrayShadows.choose(code, elementsInLoops))
        : NONE;
  }

  private static boolean mayHaveHook(int opcode) {
    return opcode >= Opcodes.GETSTATIC || Elements.isAccess(opcode);
  }

  /** Whether the hook of a field access is likely to need the thread state. */
  private static boolean usesThread(ClassContext context, MethodFacts facts, FieldInsnNode field) {
    return switch (field.getOpcode()) {
      case Opcodes.GETSTATIC ->
          !ClassShape.isJdk(field.owner) && !(facts.isStatic() && context.isOwn(field.owner));
      case Opcodes.PUTSTATIC -> false;
      default -> context.kind(field.owner, field.name, field.desc) != FieldKind.FINAL;
    };
  }
}
