package dev.redflag.agent.context;

import dev.redflag.agent.context.ProgramCode.Operand;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.race.RaceRecord.LocationKind;
import dev.redflag.runtime.site.AccessShape;
import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Finds the operands that may be the object with the race, on the line of an access or its call.
 */
record RacingOperands(ProgramCode program, RaceRecord race, AccessRecord access) {
  /** The operands, and the level of their method's frame in the stack trace. */
  record Start(int level, List<Operand> operands) {}

  Start find() {
    StackTraceElement[] stack = access.stack();
    if (isByWrapper(access)) {
      return new Start(0, List.of());
    }
    int caller = callerOfJdk(0);
    if (race.kind() == LocationKind.ARRAY && caller > 0 && caller < stack.length) {
      return new Start(caller, ofCalls(caller, stack[caller - 1].getMethodName()));
    }
    List<Operand> direct = onOwnLine();
    return (direct.isEmpty() && race.kind() != LocationKind.FIELD)
        ? ofMethodReference()
        : new Start(0, direct);
  }

  /** Returns the first level, from a given one on, that is not in the JDK's base module. */
  private int callerOfJdk(int from) {
    StackTraceElement[] stack = access.stack();
    int level = from;
    while (level < stack.length && "java.base".equals(stack[level].getModuleName())) {
      level++;
    }
    return level;
  }

  /** A method reference has captured the object, or its caller has passed it. */
  private Start ofMethodReference() {
    StackTraceElement[] stack = access.stack();
    List<Operand> captured = new ArrayList<>();
    boolean isReference = false;
    for (Operand use : program.onLine(stack, 0)) {
      if (use.user() instanceof InvokeDynamicInsnNode site
          && site.bsmArgs.length > 1
          && site.bsmArgs[1] instanceof Handle target
          && (access.operation() == null || access.operation().endsWith('.' + target.getName()))) {
        isReference = true;
        captured.addAll(fittingArguments(use, site.desc));
      }
    }
    if (!captured.isEmpty()) {
      return new Start(ProgramCode.levelOf(captured.get(0).code(), stack, 1), captured);
    }
    int caller = callerOfJdk(1);
    List<Operand> passed = new ArrayList<>();
    for (Operand use : isReference ? program.onLine(stack, caller) : List.<Operand>of()) {
      if (use.user() instanceof MethodInsnNode call
          && call.getOpcode() == Opcodes.INVOKEINTERFACE) {
        passed.addAll(fittingArguments(use, call.desc));
      }
    }
    return new Start(caller, passed);
  }

  private List<Operand> onOwnLine() {
    String operation = access.operation();
    if (race.kind() == LocationKind.ARRAY) {
      return has(access, AccessShape.BY_CALL)
          ? arraysPassedToJdk()
          : program.arraysOf(access, race.variable());
    } else if (race.kind() == LocationKind.OBJECT && operation != null) {
      return ofCalls(0, operation.substring(operation.lastIndexOf('.') + 1));
    }
    return program.onLine(access.stack(), 0).stream()
        .filter(
            use ->
                use.user() instanceof FieldInsnNode field
                    && field.getOpcode() == (access.write() ? Opcodes.PUTFIELD : Opcodes.GETFIELD)
                    && race.variable().endsWith('.' + field.name))
        .map(use -> new Operand(use.code(), use.user(), access.write() ? 1 : 0))
        .toList();
  }

  /** The site of a call such as {@code Arrays.fill} does not name the method. */
  private List<Operand> arraysPassedToJdk() {
    List<Operand> arrays = new ArrayList<>();
    for (Operand use : program.onLine(access.stack(), 0)) {
      if (use.user() instanceof MethodInsnNode call && call.owner.startsWith("java/")) {
        HolderSearch.racingOperands(call, access.write(), type -> type.getSort() == Type.ARRAY)
            .stream()
            .map(depth -> new Operand(use.code(), call, depth))
            .filter(array -> program.mayHold(array.declaredType(), race.variable()))
            .forEach(arrays::add);
      }
    }
    return arrays;
  }

  /** Returns true if a stream reads the array, which then is no operand on the line. */
  static boolean isByWrapper(AccessRecord access) {
    return has(access, AccessShape.BY_WRAPPER);
  }

  private static boolean has(AccessRecord access, long shape) {
    return access.site() != null && AccessShape.has(access.site().shape(), shape);
  }

  /** If no operand has a fitting type, the receiver is a view or an iterator of the object. */
  private List<Operand> ofCalls(int level, String method) {
    List<Operand> fitting = new ArrayList<>();
    List<Operand> receivers = new ArrayList<>();
    List<Operand> concatenated = new ArrayList<>();
    for (Operand use : program.onLine(access.stack(), level)) {
      if (use.user() instanceof MethodInsnNode call && call.name.equals(method)) {
        Operand receiver = new Operand(use.code(), call, Type.getArgumentCount(call.desc));
        boolean hasReceiver = call.getOpcode() != Opcodes.INVOKESTATIC && !method.equals("<init>");
        boolean fits = hasReceiver && fits(receiver, Type.getObjectType(call.owner));
        if (hasReceiver) {
          (fits ? fitting : receivers).add(receiver);
        }
        // A call such as addAll changes its receiver, and put only stores its arguments.
        if (!fits || (!access.write() && method.matches("\\w+All|equals"))) {
          fitting.addAll(fittingArguments(use, call.desc));
        }
      } else if (use.user() instanceof InvokeDynamicInsnNode site
          && site.name.startsWith("makeConcat")) {
        concatenated.addAll(fittingArguments(use, site.desc));
      }
    }
    return fitting.isEmpty() ? (receivers.isEmpty() ? concatenated : receivers) : fitting;
  }

  private List<Operand> fittingArguments(Operand call, String descriptor) {
    List<Operand> arguments = new ArrayList<>();
    Type[] types = Type.getArgumentTypes(descriptor);
    for (int i = 0; i < types.length; i++) {
      Operand argument = new Operand(call.code(), call.user(), types.length - 1 - i);
      if (types[i].getSort() >= Type.ARRAY && fits(argument, types[i])) {
        arguments.add(argument);
      }
    }
    return arguments;
  }

  private boolean fits(Operand operand, Type formal) {
    return program.mayHold(formal.getClassName(), race.variable())
        && program.mayHold(operand.declaredType(), race.variable());
  }
}
