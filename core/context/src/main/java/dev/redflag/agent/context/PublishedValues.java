package dev.redflag.agent.context;

import dev.redflag.agent.context.ProgramCode.Code;
import dev.redflag.agent.context.ProgramCode.Operand;
import dev.redflag.analysis.finding.ImmutableTypes;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Finds out whether a reader can see a partly constructed object, in a field whose declared type
 * does not say.
 */
record PublishedValues(ProgramCode program, String field) {
  /** Returns true if the reading method only compares the field's values with other references. */
  boolean areOnlyComparedBy(AccessRecord read) {
    List<Operand> line = program.onLine(read.stack(), 0);
    if (line.isEmpty()) {
      return false;
    }
    Code code = line.get(0).code();
    List<AbstractInsnNode> reads =
        Stream.of(code.method().instructions.toArray())
            .filter(insn -> isAccess(insn, Opcodes.GETFIELD, Opcodes.GETSTATIC))
            .toList();
    // A value that is kept in a local variable may have other uses.
    return !reads.isEmpty() && reads.stream().allMatch(PublishedValues::isComparedAtOnce);
  }

  private static boolean isComparedAtOnce(AbstractInsnNode read) {
    AbstractInsnNode next = read.getNext();
    if (next != null
        && (next.getOpcode() == Opcodes.GETSTATIC || next.getOpcode() == Opcodes.ALOAD)) {
      next = next.getNext();
    }
    return next != null
        && (next.getOpcode() == Opcodes.IF_ACMPEQ || next.getOpcode() == Opcodes.IF_ACMPNE);
  }

  /** Returns true if a write stores an immutable object, as far as its stack trace shows. */
  boolean areImmutableAt(AccessRecord write) {
    return areImmutable(
        program.onLine(write.stack(), 0).stream()
            .filter(use -> isAccess(use.user(), Opcodes.PUTFIELD, Opcodes.PUTSTATIC))
            .toList(),
        write.stack(),
        0);
  }

  private boolean isAccess(AbstractInsnNode insn, int ofInstance, int ofClass) {
    return insn instanceof FieldInsnNode access
        && access.name.equals(field)
        && (insn.getOpcode() == ofInstance || insn.getOpcode() == ofClass);
  }

  private boolean areImmutable(List<Operand> values, StackTraceElement[] stack, int level) {
    return !values.isEmpty() && values.stream().allMatch(value -> isImmutable(value, stack, level));
  }

  private boolean isImmutable(Operand value, StackTraceElement[] stack, int level) {
    Code code = value.code();
    Set<AbstractInsnNode> sources = code.sources().operand(value.user(), value.depth());
    AbstractInsnNode source = sources.size() == 1 ? sources.iterator().next() : null;
    if (source instanceof VarInsnNode parameter) {
      Type[] types = Type.getArgumentTypes(code.method().desc);
      int index = types.length - 1 - ProgramCode.depthOf(parameter, code.method());
      return (index >= 0 && ImmutableTypes.isImmutable(types[index].getDescriptor()))
          || areImmutable(
              program.argumentsFor(parameter, code.method(), stack, level + 1), stack, level + 1);
    } else if (source instanceof InvokeDynamicInsnNode concatenation) {
      return concatenation.desc.endsWith(")Ljava/lang/String;");
    }
    String type = value.declaredType();
    return source instanceof LdcInsnNode
        || (type != null && ImmutableTypes.isImmutable("L" + type + ";"));
  }
}
