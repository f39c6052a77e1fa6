package dev.redflag.agent.context;

import dev.redflag.agent.context.ProgramCode.Operand;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.race.RaceRecord.LocationKind;
import dev.redflag.runtime.site.AccessShape;
import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Finds the operands, on the line of an access, that may be the object with the race. */
record RacingOperands(ProgramCode program, RaceRecord race, AccessRecord access) {
  List<Operand> find() {
    String operation = access.operation();
    if (isByWrapper(access)) {
      return List.of();
    } else if (race.kind() == LocationKind.ARRAY) {
      return program.arraysOf(access, race.variable());
    } else if (race.kind() == LocationKind.OBJECT && operation != null) {
      return ofCalls(operation.substring(operation.lastIndexOf('.') + 1));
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

  /** Returns true if a stream reads the array, which then is no operand on the line. */
  static boolean isByWrapper(AccessRecord access) {
    return access.site() != null && AccessShape.has(access.site().shape(), AccessShape.BY_WRAPPER);
  }

  /** If no operand has a fitting type, the receiver is a view or an iterator of the object. */
  private List<Operand> ofCalls(String method) {
    List<Operand> fitting = new ArrayList<>();
    List<Operand> receivers = new ArrayList<>();
    List<Operand> concatenated = new ArrayList<>();
    for (Operand use : program.onLine(access.stack(), 0)) {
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
      if (types[i].getSort() == Type.OBJECT && fits(argument, types[i])) {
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
