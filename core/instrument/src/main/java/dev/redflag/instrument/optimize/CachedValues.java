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
 * @param inlinesReferences whether that includes the elements of arrays of references. C2 turns the
 *     load of a header into a native call if it sees that such an array is a constant.
 * @param isOfLibrary whether the method is a library's. It gains more from being small, so that it
 *     is compiled sooner, unless it is numeric code, which mostly repeats its accesses.
 */
@NullMarked
public record CachedValues(
    boolean thread, boolean inlinesElements, boolean inlinesReferences, boolean isOfLibrary) {
  static final CachedValues NONE = new CachedValues(false, false, false, false);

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
    boolean loadsTable = false;
    int elements = 0;
    int accesses = 0;
    for (int i = 0; i < code.length; i++) {
      AbstractInsnNode insn = code[i];
      loadsTable |= loadsStaticTable(insn);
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
    boolean inlines = elements <= MAX_INLINED_ELEMENTS;
    return new CachedValues(
        worthwhile || accesses >= MIN_ACCESSES,
        inlines,
        inlines && !loadsTable,
        context.record().isOfLibrary());
  }

  private static boolean loadsStaticTable(AbstractInsnNode insn) {
    return insn instanceof FieldInsnNode field
        && field.getOpcode() == Opcodes.GETSTATIC
        && (field.desc.startsWith("[L") || field.desc.startsWith("[["));
  }

  /** Returns whether an array load or store asks for a permit, and not for a checked range. */
  public boolean asksForPermit(int opcode) {
    return isOfLibrary
        && switch (opcode) {
          case Opcodes.DALOAD, Opcodes.DASTORE, Opcodes.FALOAD, Opcodes.FASTORE -> false;
          default -> true;
        };
  }

  /** Returns whether the fast path is compiled into the method for an array load or store. */
  public boolean inlines(int opcode) {
    boolean isReference = opcode == Opcodes.AALOAD || opcode == Opcodes.AASTORE;
    return isReference ? inlinesReferences : inlinesElements;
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
