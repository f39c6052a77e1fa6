package dev.redflag.instrument.optimize;

import dev.redflag.instrument.classfile.ClassContext;
import dev.redflag.instrument.classfile.ClassShape;
import dev.redflag.instrument.classfile.FieldKind;
import dev.redflag.instrument.flow.Elements;
import dev.redflag.instrument.flow.MethodFacts;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;

/**
 * The values that a method keeps in extra locals, so that its hooks need not look them up.
 *
 * @param thread whether the method keeps the thread state. That pays off if it has a loop or
 *     several accesses.
 * @param inlinesElements whether the fast path of element checks is compiled into the method
 */
@NullMarked
public record CachedValues(boolean thread, boolean inlinesElements) {
  static final CachedValues NONE = new CachedValues(false, false);

  /** The number of accesses outside loops at which the thread state is worth a local. */
  private static final int MIN_ACCESSES = 2;

  /** With more element accesses, as in a round of a cipher, inlining overloads the JIT compiler. */
  private static final int MAX_INLINED_ELEMENTS = 24;

  /**
   * Chooses the values for a method.
   *
   * @param withoutHook instructions that get no hook of their own
   * @param required whether another optimization needs the thread state in a local
   */
  static CachedValues choose(
      ClassContext context,
      MethodFacts facts,
      Set<AbstractInsnNode> withoutHook,
      boolean required) {
    AbstractInsnNode[] code = facts.original;
    boolean[] inLoop = facts.inLoops();
    boolean worthwhile = required;
    int elements = 0;
    int accesses = 0;
    for (int i = 0; i < code.length; i++) {
      AbstractInsnNode insn = code[i];
      boolean isAccess = insn instanceof FieldInsnNode || Elements.isAccess(insn.getOpcode());
      if (!isAccess || withoutHook.contains(insn)) {
        continue;
      }
      boolean usesThread = true;
      if (insn instanceof FieldInsnNode field) {
        usesThread = usesThread(context, facts, field);
      } else {
        elements++;
      }
      if (usesThread) {
        accesses++;
        worthwhile |= inLoop[i];
      }
    }
    return new CachedValues(
        worthwhile || accesses >= MIN_ACCESSES, elements <= MAX_INLINED_ELEMENTS);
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
