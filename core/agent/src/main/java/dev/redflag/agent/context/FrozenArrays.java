package dev.redflag.agent.context;

import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.flow.ValueSources;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/**
 * Recognizes an array that was filled before a constructor stored it in a final field. A thread
 * that reads it through that field sees the content without happens-before (JLS 17.5).
 *
 * <p>The reader must take the array from a final field. The writer must have created it, or be a
 * builder, and must not have passed it to anything that can keep it.
 *
 * @param files returns the code of a class by its binary name
 */
record FrozenArrays(Function<String, @Nullable ClassNode> files) {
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

  /** A method under analysis. */
  private record Code(ClassNode type, MethodNode method, ValueSources sources) {}

  /** An operand of an instruction, by its depth in the stack. */
  private record Operand(Code code, AbstractInsnNode user, int depth) {
    /**
     * Returns the instruction that produces the operand, or the array of which it is an element.
     */
    @Nullable AbstractInsnNode origin() {
      AbstractInsnNode source = code.sources.onlyProducer(user, depth);
      if (source != null
          && (source.getOpcode() == Opcodes.CHECKCAST || source.getOpcode() == Opcodes.AALOAD)) {
        return new Operand(code, source, source.getOpcode() == Opcodes.AALOAD ? 1 : 0).origin();
      }
      return source;
    }
  }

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
    arraysOf(read, race.variable())
        .forEach(array -> fields.add(finalFieldOf(array, read.stack(), 0, 0)));
    FieldInsnNode field = (fields.isEmpty() || fields.contains(null)) ? null : fields.get(0);
    List<Operand> written = arraysOf(write, race.variable());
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

  /** Returns the arrays that the line of an access may mean. */
  private List<Operand> arraysOf(AccessRecord access, String arrayType) {
    List<Operand> arrays = new ArrayList<>();
    String operation = access.operation();
    int opcode =
        (access.write() ? Opcodes.IASTORE : Opcodes.IALOAD) + HolderSearch.elementKind(arrayType);
    for (Operand use :
        access.stack().length == 0 ? List.<Operand>of() : onLine(access.stack()[0])) {
      if (operation == null && use.user.getOpcode() == opcode) {
        arrays.add(new Operand(use.code, use.user, access.write() ? 2 : 1));
      } else if (operation != null
          && use.user instanceof MethodInsnNode call
          && operation.endsWith('.' + call.name)) {
        HolderSearch.racingOperands(call, access.write(), type -> type.getSort() == Type.ARRAY)
            .forEach(depth -> arrays.add(new Operand(use.code, call, depth)));
      }
    }
    return arrays;
  }

  private List<Operand> onLine(StackTraceElement frame) {
    List<Operand> uses = new ArrayList<>();
    ClassNode type = files.apply(frame.getClassName());
    for (MethodNode method : type == null ? List.<MethodNode>of() : type.methods) {
      List<AbstractInsnNode> line =
          method.name.equals(frame.getMethodName())
              ? Instructions.onLine(method, frame.getLineNumber())
              : List.of();
      Code code = (type == null || line.isEmpty()) ? null : analyze(type, method);
      if (code != null) {
        line.forEach(insn -> uses.add(new Operand(code, insn, 0)));
      }
    }
    return uses;
  }

  /** Returns what the caller at a level of a stack trace may have passed as a parameter. */
  private List<Operand> argumentsFor(
      VarInsnNode parameter, MethodNode callee, StackTraceElement[] stack, int level) {
    Type[] types = Type.getArgumentTypes(callee.desc);
    int local = (callee.access & Opcodes.ACC_STATIC) == 0 ? 1 : 0;
    int index = 0;
    for (; index < types.length && local < parameter.var; index++) {
      local += types[index].getSize();
    }
    int depth = types.length - 1 - index;
    return (level >= stack.length ? List.<Operand>of() : onLine(stack[level]))
        .stream()
            .filter(
                use ->
                    use.user instanceof MethodInsnNode call
                        && call.name.equals(callee.name)
                        && call.desc.equals(callee.desc))
            .map(use -> new Operand(use.code, use.user, depth))
            .toList();
  }

  private @Nullable FieldInsnNode finalFieldOf(
      Operand array, StackTraceElement[] stack, int level, int getters) {
    AbstractInsnNode origin = array.origin();
    List<Operand> sources = List.of();
    if (origin instanceof FieldInsnNode field) {
      return isFinal(field) ? field : null;
    } else if (origin instanceof VarInsnNode parameter && getters == 0) {
      sources = argumentsFor(parameter, array.code.method, stack, level + 1);
    } else if (origin instanceof MethodInsnNode call && getters < MAX_DEPTH) {
      sources = resultsOf(call);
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
        && hierarchyOf(field.owner)
            .flatMap(type -> type.fields.stream())
            .filter(declared -> declared.name.equals(field.name))
            .limit(1)
            .anyMatch(declared -> (declared.access & Opcodes.ACC_FINAL) != 0);
  }

  /** Returns true if no final field can hold an array yet when an instruction uses it. */
  private boolean isUnpublished(
      Operand array, StackTraceElement[] stack, int level, String frozenType) {
    AbstractInsnNode origin = array.origin();
    if (origin == null || mayBeKept(array.code, origin, array.user, 0)) {
      return false;
    } else if (origin instanceof VarInsnNode parameter) {
      List<Operand> passed = argumentsFor(parameter, array.code.method, stack, level + 1);
      return !passed.isEmpty()
          && passed.stream()
              .allMatch(argument -> isUnpublished(argument, stack, level + 1, frozenType));
    } else if (origin instanceof FieldInsnNode field) {
      // The field of a builder, one of whose methods returns the object with the final field.
      return field.getOpcode() == Opcodes.GETFIELD
          && !field.owner.equals(frozenType)
          && hierarchyOf(field.owner)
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
      List<Operand> results = depth < MAX_DEPTH ? resultsOf(call) : List.of();
      return results.isEmpty()
          ? COPIES.contains(call.name)
          : results.stream()
              .allMatch(
                  result ->
                      result.origin() != null
                          && isNew(result.origin(), depth + 1)
                          && !mayBeKept(
                              result.code,
                              Objects.requireNonNull(result.origin()),
                              result.user,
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
    int end = before == null ? Integer.MAX_VALUE : endOfLoopAround(code.method, before, origin);
    for (AbstractInsnNode insn : code.method.instructions) {
      if (code.method.instructions.indexOf(insn) >= end) {
        break;
      }
      for (int operand = 0; operand < keptOperands(insn); operand++) {
        if (code.sources.operand(insn, operand).stream()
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
  private static int endOfLoopAround(
      MethodNode method, AbstractInsnNode user, AbstractInsnNode origin) {
    int position = method.instructions.indexOf(user);
    int created = origin instanceof VarInsnNode ? -1 : method.instructions.indexOf(origin);
    int end = position;
    for (AbstractInsnNode insn = user; insn != null; insn = insn.getNext()) {
      int target = insn instanceof JumpInsnNode jump ? method.instructions.indexOf(jump.label) : -1;
      end = (target > created && target <= position) ? method.instructions.indexOf(insn) : end;
    }
    return end;
  }

  private static int keptOperands(AbstractInsnNode insn) {
    if (insn instanceof MethodInsnNode call) {
      return Type.getArgumentCount(call.desc);
    } else if (insn instanceof InvokeDynamicInsnNode lambda) {
      return Type.getArgumentCount(lambda.desc);
    }
    int opcode = insn.getOpcode();
    return (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC || opcode == Opcodes.AASTORE)
        ? 1
        : 0;
  }

  /** Returns true if a call only reads or fills the array at a depth of the stack. */
  private boolean onlyUses(MethodInsnNode call, int operand, int depth) {
    if (call.owner.startsWith("java/")) {
      return call.name.matches(
          "arraycopy|fill|setAll|sort|read\\w*|get\\w*|nextBytes|hashCode|toString|equals|copyOf\\w*");
    }
    Code callee = depth < MAX_DEPTH ? codeOf(call) : null;
    Type[] types = Type.getArgumentTypes(call.desc);
    int local = call.getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1;
    for (int i = 0; i < types.length - 1 - operand; i++) {
      local += types[i].getSize();
    }
    return callee != null
        && !mayBeKept(callee, new VarInsnNode(Opcodes.ALOAD, local), null, depth + 1);
  }

  private List<Operand> resultsOf(MethodInsnNode call) {
    Code callee = codeOf(call);
    return callee == null
        ? List.of()
        : Stream.of(callee.method.instructions.toArray())
            .filter(insn -> insn.getOpcode() == Opcodes.ARETURN)
            .map(insn -> new Operand(callee, insn, 0))
            .toList();
  }

  private @Nullable Code codeOf(MethodInsnNode call) {
    for (ClassNode type : hierarchyOf(call.owner).toList()) {
      for (MethodNode method : type.methods) {
        if (method.name.equals(call.name) && method.desc.equals(call.desc)) {
          return method.instructions.size() == 0 ? null : analyze(type, method);
        }
      }
    }
    return null;
  }

  private Stream<ClassNode> hierarchyOf(@Nullable String internalName) {
    ClassNode type = internalName == null ? null : files.apply(internalName.replace('/', '.'));
    return type == null
        ? Stream.empty()
        : Stream.concat(Stream.of(type), hierarchyOf(type.superName));
  }

  private static @Nullable Code analyze(ClassNode type, MethodNode method) {
    try {
      return new Code(type, method, ValueSources.of(type.name, method));
    } catch (AnalyzerException e) {
      return null;
    }
  }
}
