package dev.redflag.instrument.weave.calls;

import dev.redflag.instrument.weave.emit.Arguments;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import dev.redflag.runtime.hook.BulkSegmentHooks.Check;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/** Weaves a check for each segment or array that a bulk operation of a memory segment accesses. */
@NullMarked
final class BulkSegmentWeaver {
  private static final String SEGMENT = "java/lang/foreign/MemorySegment";

  // Operands are numbered from 0, with the receiver first. These are the others.
  private static final int NONE = -1;
  private static final int RESULT = -2;

  /** The operands to pass to the hook. {@link Check} says what they mean. */
  private record Effect(
      Check check,
      boolean write,
      int memory,
      int other,
      int charset,
      int from,
      int to,
      int count) {}

  private BulkSegmentWeaver() {}

  @SuppressWarnings("EnumOrdinal") // A hook takes only primitive constants.
  static void weave(Body body, MethodInsnNode call) {
    // The previews before Java 21 had other methods of these names.
    if (!call.owner.equals(SEGMENT) || (body.context.version() & 0xFFFF) < Opcodes.V21) {
      return;
    }
    Type[] operands =
        Type.getArgumentTypes(
            call.getOpcode() == Opcodes.INVOKESTATIC
                ? call.desc
                : "(L" + SEGMENT + ";" + call.desc.substring(1));
    List<Effect> effects = effectsOf(call.name, operands);
    int site = effects.isEmpty() ? 0 : body.site(call.owner, call.name, call.desc);
    if (site == 0) {
      return;
    }
    Emitter before = Emitter.before(body.code, call); //   operands
    int end = Arguments.store(before, operands, body.locals.firstFree());
    Arguments.load(before, operands, end); //              operands
    Emitter after = Emitter.after(body.code, call); //     [result]
    Type result = Type.getReturnType(call.desc);
    if (result.getSize() > 0) {
      after.local(result.getOpcode(Opcodes.ISTORE), end);
    }
    for (Effect effect : effects) {
      for (int operand : List.of(effect.memory, effect.other, effect.charset)) {
        push(after, operand, Opcodes.ACONST_NULL, operands, result, end);
      }
      for (int operand : List.of(effect.from, effect.to, effect.count)) {
        push(after, operand, Opcodes.LCONST_0, operands, result, end);
      }
      after.push(effect.check.ordinal()).push(effect.write ? 1 : 0).push(site);
      after.call(Hooks.BULK_SEGMENT);
    }
    if (result.getSize() > 0) {
      after.local(result.getOpcode(Opcodes.ILOAD), end); // result
    }
  }

  private static void push(
      Emitter code, int operand, int absent, Type[] operands, Type result, int end) {
    if (operand == NONE) {
      code.op(absent);
    } else if (operand == RESULT) {
      code.local(result.getOpcode(Opcodes.ILOAD), end);
    } else {
      Type type = operands[operand];
      code.local(type.getOpcode(Opcodes.ILOAD), Arguments.localOf(operand, operands, end));
      if (type.getSort() == Type.INT) {
        code.op(Opcodes.I2L);
      }
    }
  }

  private static List<Effect> effectsOf(String method, Type[] operands) {
    return switch (method + "/" + operands.length) {
      case "fill/2" -> List.of(whole(true, 0, NONE));
      case "toArray/2" -> List.of(whole(false, 0, NONE));
      case "copyFrom/2" -> List.of(whole(false, 1, NONE), whole(true, 0, 1));
      case "copy/5" -> List.of(range(false, 0, NONE, 1, 4), range(true, 2, NONE, 3, 4));
      case "copy/7" -> List.of(range(false, 0, 1, 2, 6), range(true, 3, 4, 5, 6));
      case "copy/6" ->
          operands[0].getInternalName().equals(SEGMENT)
              ? List.of(range(false, 0, 1, 2, 5), range(true, 3, NONE, 4, 5))
              : List.of(range(false, 0, NONE, 1, 5), range(true, 2, 3, 4, 5));
      case "getString/2", "getUtf8String/2" -> List.of(string(false, RESULT, NONE));
      case "getString/3" -> List.of(string(false, RESULT, 2));
      case "setString/3", "setUtf8String/3" -> List.of(string(true, 2, NONE));
      case "setString/4" -> List.of(string(true, 2, 3));
      case "mismatch/2" -> List.of(compared(0, NONE, NONE), compared(1, NONE, NONE));
      case "mismatch/6" -> List.of(compared(0, 1, 2), compared(3, 4, 5));
      default -> List.of();
    };
  }

  private static Effect whole(boolean write, int segment, int measure) {
    return new Effect(Check.WHOLE, write, segment, measure, NONE, NONE, NONE, NONE);
  }

  private static Effect range(boolean write, int memory, int layout, int from, int count) {
    return new Effect(Check.RANGE, write, memory, layout, NONE, from, NONE, count);
  }

  private static Effect string(boolean write, int text, int charset) {
    return new Effect(Check.STRING, write, 0, text, charset, 1, NONE, NONE);
  }

  private static Effect compared(int segment, int from, int to) {
    Check check = to == NONE ? Check.COMPARED : Check.COMPARED_RANGE;
    return new Effect(check, false, segment, NONE, NONE, from, to, RESULT);
  }
}
