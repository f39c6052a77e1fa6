package dev.redflag.agent.context;

import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.flow.ValueSources;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Finds the instructions behind stack frames, and connects the values of callers and callees. It
 * goes by line and by type, because a coverage agent may have changed the bytecode indexes.
 *
 * @param files returns the code of a class by its binary name
 */
record ProgramCode(Function<String, @Nullable ParsedClass> files) {
  /** A method under analysis. */
  record Code(ParsedClass type, MethodNode method, ValueSources sources) {
    /**
     * Returns the position of the last jump that loops around an instruction, or -1.
     *
     * @param outside an earlier instruction that the loop must not contain
     */
    int endOfLoopAround(AbstractInsnNode inside, @Nullable AbstractInsnNode outside) {
      InsnList code = method.instructions;
      int limit = outside == null ? -1 : code.indexOf(outside);
      int end = -1;
      for (AbstractInsnNode insn = inside; insn != null; insn = insn.getNext()) {
        int target = insn instanceof JumpInsnNode jump ? code.indexOf(jump.label) : -1;
        end = (target > limit && target <= code.indexOf(inside)) ? code.indexOf(insn) : end;
      }
      return end;
    }
  }

  /** An operand of an instruction, by its depth in the stack. */
  record Operand(Code code, AbstractInsnNode user, int depth) {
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

    boolean isReachable() {
      return code.sources.isReachable(code.method.instructions.indexOf(user));
    }

    /** Returns the class name that the producer of the operand declares, if it has one. */
    @Nullable String declaredType() {
      AbstractInsnNode source = code.sources.onlyProducer(user, depth);
      if (source instanceof FieldInsnNode field) {
        return Type.getType(field.desc).getClassName();
      } else if (source instanceof MethodInsnNode call) {
        return Type.getReturnType(call.desc).getClassName();
      } else if (source instanceof TypeInsnNode named) {
        return Type.getObjectType(named.desc).getClassName()
            + (named.getOpcode() == Opcodes.ANEWARRAY ? "[]" : "");
      }
      return null;
    }
  }

  /** Returns the arrays that the line of an access may mean. */
  List<Operand> arraysOf(AccessRecord access, String arrayType) {
    List<Operand> arrays = new ArrayList<>();
    String operation = access.operation();
    int opcode =
        (access.write() ? Opcodes.IASTORE : Opcodes.IALOAD) + HolderSearch.elementKind(arrayType);
    for (Operand use : onLine(access.stack(), 0)) {
      if (operation == null && use.user.getOpcode() == opcode) {
        arrays.add(new Operand(use.code, use.user, access.write() ? 2 : 1));
      } else if (operation != null
          && use.user instanceof MethodInsnNode call
          && operation.endsWith('.' + call.name)) {
        HolderSearch.racingOperands(call, access.write(), type -> type.getSort() == Type.ARRAY)
            .forEach(depth -> arrays.add(new Operand(use.code, call, depth)));
      }
    }
    arrays.removeIf(array -> !mayHold(array.declaredType(), arrayType));
    return arrays;
  }

  /** Returns false if a variable of a declared class cannot hold an object of the actual one. */
  boolean mayHold(@Nullable String declared, String actual) {
    if (declared == null || declared.equals(actual) || declared.equals("java.lang.Object")) {
      return true;
    } else if (declared.endsWith("[]") || actual.endsWith("[]")) {
      return declared.endsWith("[]")
          && actual.endsWith("[]")
          && mayHold(elementOf(declared), elementOf(actual));
    }
    ClassNode own = files.apply(declared);
    if (own != null) {
      // A race on a subclass of a JDK class has the name of that class.
      return (own.access & Opcodes.ACC_INTERFACE) != 0
          || hierarchyOf(actual).anyMatch(type -> type.name.equals(own.name))
          || hierarchyOf(declared)
              .anyMatch(type -> actual.replace('.', '/').equals(type.superName));
    }
    Class<?> variable = jdkClass(declared);
    Class<?> object = jdkClass(actual);
    if (variable == null || object == null) {
      return !declared.equals("java.lang.String");
    }
    // A race on a set is a race on the map inside it.
    return variable.isAssignableFrom(object)
        || object.isAssignableFrom(variable)
        || (Map.class.isAssignableFrom(object) && Iterable.class.isAssignableFrom(variable));
  }

  /** Returns false if an instruction cannot yield an instance of a class outside the JDK. */
  boolean mayProduce(AbstractInsnNode source, String className) {
    List<ParsedClass> wanted = hierarchyOf(className).toList();
    if (wanted.isEmpty() || (wanted.get(0).access & Opcodes.ACC_INTERFACE) != 0) {
      return true;
    } else if (source.getOpcode() == Opcodes.NEW) {
      return hierarchyOf(((TypeInsnNode) source).desc)
          .anyMatch(type -> type.name.equals(wanted.get(0).name));
    }
    Class<?> declared =
        source instanceof FieldInsnNode field
            ? jdkClass(Type.getType(field.desc).getClassName())
            : null;
    Class<?> parent = jdkClass(wanted.get(wanted.size() - 1).superName.replace('/', '.'));
    return declared == null
        || parent == null
        || declared.isInterface()
        || declared.isAssignableFrom(parent);
  }

  private static String elementOf(String arrayType) {
    return arrayType.substring(0, arrayType.length() - 2);
  }

  static @Nullable Class<?> jdkClass(String name) {
    try {
      return Class.forName(name, false, ClassLoader.getPlatformClassLoader());
    } catch (ClassNotFoundException e) {
      return null;
    }
  }

  /** Returns the instructions on the line of a frame, each with its topmost operand. */
  List<Operand> onLine(StackTraceElement[] stack, int level) {
    return level < stack.length
        ? onLine(files.apply(stack[level].getClassName()), stack[level])
        : List.of();
  }

  /** Returns the instructions on the line of a frame, given its class if that can be read. */
  static List<Operand> onLine(@Nullable ParsedClass type, StackTraceElement frame) {
    List<Operand> uses = new ArrayList<>();
    for (MethodNode method : type == null ? List.<MethodNode>of() : type.methods) {
      List<AbstractInsnNode> line =
          method.name.equals(frame.getMethodName())
              ? Instructions.onLine(method, frame.getLineNumber())
              : List.of();
      Code code = (type == null || line.isEmpty()) ? null : type.codeOf(method);
      if (code != null) {
        line.forEach(insn -> uses.add(new Operand(code, insn, 0)));
      }
    }
    return uses;
  }

  /** Returns the first level of a method in a stack trace, from a given one on, or its length. */
  static int levelOf(Code code, StackTraceElement[] stack, int from) {
    int level = Math.min(from, stack.length);
    while (level < stack.length
        && !(stack[level].getMethodName().equals(code.method.name)
            && stack[level].getClassName().replace('.', '/').equals(code.type.name))) {
      level++;
    }
    return level;
  }

  /** Returns what the caller at a level of a stack trace may have passed as a parameter. */
  List<Operand> argumentsFor(
      VarInsnNode parameter, MethodNode callee, StackTraceElement[] stack, int level) {
    return onLine(stack, level).stream()
        .filter(
            use ->
                use.user instanceof MethodInsnNode call
                    && call.name.equals(callee.name)
                    && call.desc.equals(callee.desc))
        .map(use -> new Operand(use.code, use.user, depthOf(parameter, callee)))
        .toList();
  }

  /** Returns the depth in the caller's stack of a parameter, or of the receiver. */
  static int depthOf(VarInsnNode parameter, MethodNode callee) {
    Type[] types = Type.getArgumentTypes(callee.desc);
    int local = (callee.access & Opcodes.ACC_STATIC) == 0 ? 1 : 0;
    int index = parameter.var < local ? -1 : 0;
    for (; index >= 0 && index < types.length && local < parameter.var; index++) {
      local += types[index].getSize();
    }
    return types.length - 1 - index;
  }

  /** Returns how many of its topmost operands an instruction may store or pass on. */
  static int keptOperands(AbstractInsnNode insn) {
    int opcode = insn.getOpcode();
    return (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC || opcode == Opcodes.AASTORE)
        ? 1
        : passedOperands(insn);
  }

  /** Returns how many of the topmost operands an instruction passes to a method or a lambda. */
  static int passedOperands(AbstractInsnNode instruction) {
    if (instruction instanceof MethodInsnNode call) {
      return Type.getArgumentTypes(call.desc).length;
    }
    return instruction instanceof InvokeDynamicInsnNode lambda
        ? Type.getArgumentTypes(lambda.desc).length
        : 0;
  }

  /** Returns the references that the method of a call returns. */
  List<Operand> resultsOf(MethodInsnNode call) {
    Code callee = codeOf(call);
    return callee == null
        ? List.of()
        : Stream.of(callee.method.instructions.toArray())
            .filter(insn -> insn.getOpcode() == Opcodes.ARETURN)
            .map(insn -> new Operand(callee, insn, 0))
            .toList();
  }

  @Nullable Code codeOf(MethodInsnNode call) {
    for (ParsedClass type : hierarchyOf(call.owner).toList()) {
      MethodNode method = Instructions.methodOf(type, call.name, call.desc);
      if (method != null) {
        return method.instructions.size() == 0 ? null : type.codeOf(method);
      }
    }
    return null;
  }

  /** Returns true if a frame runs a method that a class inherits from a JDK superclass. */
  boolean inheritsFromJdk(ParsedClass type, StackTraceElement frame) {
    Class<?> running = jdkClass(frame.getClassName());
    return running != null
        && hierarchyOf(type.name)
            .map(known -> jdkClass(known.superName.replace('/', '.')))
            .anyMatch(parent -> parent != null && running.isAssignableFrom(parent));
  }

  /** Returns a class and its superclasses outside the JDK, given an internal or a binary name. */
  Stream<ParsedClass> hierarchyOf(@Nullable String name) {
    ParsedClass type = name == null ? null : files.apply(name.replace('/', '.'));
    return type == null
        ? Stream.empty()
        : Stream.concat(Stream.of(type), hierarchyOf(type.superName));
  }
}
