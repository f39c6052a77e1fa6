package dev.redflag.predict.instrument;

import dev.redflag.instrument.classfile.ClassShape;
import dev.redflag.instrument.flow.ValueSources;
import dev.redflag.instrument.pipeline.MethodCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/** Finds the arithmetic updates of a class's own volatile fields, such as {@code count++}. */
@NullMarked
final class VolatileUpdates {
  /** The positions of a read, and of the write of a value that is computed from it. */
  record Update(int read, int write) {}

  private VolatileUpdates() {}

  /** Returns true if a class declares a volatile number. It parses no code. */
  static boolean mayOccurIn(ClassShape type) {
    return !namesIn(type).isEmpty();
  }

  /** The hook names a class by a constant, which the oldest class files cannot have. */
  private static Set<String> namesIn(ClassShape type) {
    Set<String> names = new HashSet<>();
    for (ClassShape.Member field : type.fields) {
      if ((field.access() & Opcodes.ACC_VOLATILE) != 0
          && field.descriptor().length() == 1
          && type.version >= Opcodes.V1_5) {
        names.add(field.name());
      }
    }
    return names;
  }

  static List<Update> in(MethodCode code) throws AnalyzerException {
    Set<String> names = namesIn(code.shape());
    List<Update> updates = new ArrayList<>();
    ValueSources sources = null;
    for (int i = 0; i < code.original.length; i++) {
      if (code.original[i] instanceof FieldInsnNode write
          && (write.getOpcode() == Opcodes.PUTFIELD || write.getOpcode() == Opcodes.PUTSTATIC)
          && write.owner.equals(code.owner.name)
          && names.contains(write.name)) {
        sources = sources == null ? ValueSources.of(code.owner.name, code.method) : sources;
        AbstractInsnNode read = readBehind(sources.onlyProducer(write, 0), write, sources, 0);
        if (read != null) {
          updates.add(new Update(code.method.instructions.indexOf(read), i));
        }
      }
    }
    return updates;
  }

  private static @Nullable AbstractInsnNode readBehind(
      @Nullable AbstractInsnNode value, FieldInsnNode write, ValueSources sources, int depth) {
    if (value instanceof FieldInsnNode read) {
      return (depth > 0 && read.name.equals(write.name) && read.owner.equals(write.owner))
          ? read
          : null;
    } else if (value == null || depth > 4) {
      return null;
    }
    for (int operand = 0; operand < arithmeticOperands(value.getOpcode()); operand++) {
      AbstractInsnNode read =
          readBehind(sources.onlyProducer(value, operand), write, sources, depth + 1);
      if (read != null) {
        return read;
      }
    }
    return null;
  }

  private static int arithmeticOperands(int opcode) {
    if ((opcode >= Opcodes.IADD && opcode <= Opcodes.DREM)
        || (opcode >= Opcodes.ISHL && opcode <= Opcodes.LXOR)) {
      return 2;
    }
    return (opcode >= Opcodes.I2L && opcode <= Opcodes.I2S) ? 1 : 0;
  }
}
