package dev.redflag.agent.context;

import dev.redflag.agent.context.ProgramCode.Code;
import dev.redflag.agent.context.ProgramCode.Operand;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Recognizes an array that was filled before a constructor stored it in a final field. A thread
 * that reads it through that field sees the content without happens-before (JLS 17.5).
 *
 * <p>The reader must take the array from a final field. The writer must have created it, or be a
 * builder, and must not have passed it to anything that can keep it.
 */
record FrozenArrays(ProgramCode program) {
  private static final int MAX_DEPTH = 6;
  private static final Set<String> COPIES =
      Set.of(
          "clone",
          "copyOf",
          "copyOfRange",
          "toArray",
          "toCharArray",
          "getBytes",
          "toByteArray",
          "split");

  /** Returns why a race may not be real, or null. */
  @Nullable String doubt(RaceRecord race) {
    AccessRecord read = race.current();
    AccessRecord write = race.earlier();
    if (race.kind() != RaceRecord.LocationKind.ARRAY
        || race.doubt() != null
        || race.caught()
        || read.write()
        || !write.write()) {
      return null;
    }
    List<@Nullable FieldInsnNode> fields = new ArrayList<>();
    program
        .arraysOf(read, race.variable())
        .forEach(array -> fields.add(finalFieldOf(array, read.stack(), 0, 0)));
    FieldInsnNode field = (fields.isEmpty() || fields.contains(null)) ? null : fields.get(0);
    List<Operand> written = program.arraysOf(write, race.variable());
    if (field == null
        || written.isEmpty()
        || !written.stream()
            .allMatch(array -> isUnpublished(array, write.stack(), 0, field.owner))) {
      return null;
    }
    return "The array was filled before the final field "
        + field.owner.replace('/', '.')
        + '.'
        + field.name
        + " got it, and Redflag does not model that this makes it visible to a thread that reads through that field.";
  }

  private @Nullable FieldInsnNode finalFieldOf(
      Operand array, StackTraceElement[] stack, int level, int getters) {
    AbstractInsnNode origin = array.origin();
    List<Operand> sources = List.of();
    if (origin instanceof FieldInsnNode field) {
      return isFinal(field) ? field : null;
    } else if (origin instanceof VarInsnNode parameter && getters == 0) {
      sources = program.argumentsFor(parameter, array.code().method(), stack, level + 1);
    } else if (origin instanceof MethodInsnNode call && getters < MAX_DEPTH) {
      sources = program.resultsOf(call);
    }
    FieldInsnNode found = null;
    for (Operand source : sources) {
      found =
          finalFieldOf(
              source, stack, level + 1, origin instanceof MethodInsnNode ? getters + 1 : 0);
      if (found == null) {
        break;
      }
    }
    return found;
  }

  private boolean isFinal(FieldInsnNode field) {
    return field.getOpcode() == Opcodes.GETFIELD
        && program
            .hierarchyOf(field.owner)
            .flatMap(type -> type.fields.stream())
            .filter(declared -> declared.name.equals(field.name))
            .limit(1)
            .anyMatch(declared -> (declared.access & Opcodes.ACC_FINAL) != 0);
  }

  /** Returns true if no final field can hold an array yet when an instruction uses it. */
  private boolean isUnpublished(
      Operand array, StackTraceElement[] stack, int level, String frozenType) {
    AbstractInsnNode origin = array.origin();
    if (origin == null || mayBeKept(array.code(), origin, array.user(), 0)) {
      return false;
    } else if (origin instanceof VarInsnNode parameter) {
      List<Operand> passed =
          program.argumentsFor(parameter, array.code().method(), stack, level + 1);
      return !passed.isEmpty()
          && passed.stream()
              .allMatch(argument -> isUnpublished(argument, stack, level + 1, frozenType));
    } else if (origin instanceof FieldInsnNode field) {
      // The field of a builder, one of whose methods returns the object with the final field.
      return field.getOpcode() == Opcodes.GETFIELD
          && !field.owner.equals(frozenType)
          && program
              .hierarchyOf(field.owner)
              .flatMap(type -> type.methods.stream())
              .anyMatch(
                  method ->
                      method.desc.equals("()L" + frozenType + ';')
                          && method.name.matches("(build|create|to[A-Z]).*"));
    }
    return isNew(origin, 0);
  }

  private boolean isNew(@Nullable AbstractInsnNode origin, int depth) {
    if (origin instanceof MethodInsnNode call) {
      List<Operand> results = depth < MAX_DEPTH ? program.resultsOf(call) : List.of();
      return results.isEmpty()
          ? COPIES.contains(call.name)
          : results.stream()
              .allMatch(
                  result ->
                      result.origin() != null
                          && isNew(result.origin(), depth + 1)
                          && !mayBeKept(
                              result.code(),
                              Objects.requireNonNull(result.origin()),
                              result.user(),
                              depth + 1));
    }
    int opcode = origin == null ? -1 : origin.getOpcode();
    return opcode == Opcodes.NEWARRAY
        || opcode == Opcodes.ANEWARRAY
        || opcode == Opcodes.MULTIANEWARRAY;
  }

  /**
   * Returns true if an array may be stored anywhere before an instruction, or at all if that is
   * null.
   */
  private boolean mayBeKept(
      Code code, AbstractInsnNode origin, @Nullable AbstractInsnNode before, int depth) {
    int end = before == null ? Integer.MAX_VALUE : endOfLoopAround(code, before, origin);
    for (AbstractInsnNode insn : code.method().instructions) {
      if (code.method().instructions.indexOf(insn) >= end) {
        break;
      }
      for (int operand = 0; operand < ProgramCode.keptOperands(insn); operand++) {
        if (code.sources().operand(insn, operand).stream()
                .anyMatch(source -> isSame(code, source, origin))
            && !(insn instanceof MethodInsnNode call && onlyUses(call, operand, depth))) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isSame(Code code, AbstractInsnNode source, AbstractInsnNode origin) {
    if (source instanceof VarInsnNode one && origin instanceof VarInsnNode other) {
      return one.var == other.var;
    }
    return source.equals(origin)
        || (source.getOpcode() == Opcodes.CHECKCAST
            && origin.equals(new Operand(code, source, 0).origin()));
  }

  /** Returns the end of the code that can run before an instruction, on the same array. */
  private static int endOfLoopAround(Code code, AbstractInsnNode user, AbstractInsnNode origin) {
    int end = code.endOfLoopAround(user, origin instanceof VarInsnNode ? null : origin);
    return Math.max(end, code.method().instructions.indexOf(user));
  }

  /** Returns true if a call only reads or fills the array at a depth of the stack. */
  private boolean onlyUses(MethodInsnNode call, int operand, int depth) {
    if (call.owner.startsWith("java/")) {
      return call.name.matches(
          "arraycopy|fill|setAll|sort|read\\w*|get\\w*|nextBytes|hashCode|toString|equals|copyOf\\w*");
    }
    Code callee = depth < MAX_DEPTH ? program.codeOf(call) : null;
    Type[] types = Type.getArgumentTypes(call.desc);
    int local = call.getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1;
    for (int i = 0; i < types.length - 1 - operand; i++) {
      local += types[i].getSize();
    }
    return callee != null
        && !mayBeKept(callee, new VarInsnNode(Opcodes.ALOAD, local), null, depth + 1);
  }
}
