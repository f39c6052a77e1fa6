package dev.redflag.instrument.weave.emit;

import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Moves the arguments of a call between the operand stack and temporary locals. The last argument
 * gets the lowest local, so the first argument ends just below the value that {@link #store}
 * returns.
 */
@NullMarked
public final class Arguments {
  private Arguments() {}

  /** Pops all arguments into locals, and returns the first local after them. */
  public static int store(Emitter emitter, Type[] arguments, int firstLocal) {
    int local = firstLocal;
    for (int i = arguments.length - 1; i >= 0; i--) {
      emitter.local(arguments[i].getOpcode(Opcodes.ISTORE), local);
      local += arguments[i].getSize();
    }
    return local;
  }

  /** Pushes stored arguments again; {@code end} is the result of {@link #store}. */
  public static void load(Emitter emitter, Type[] arguments, int end) {
    int local = end;
    for (Type argument : arguments) {
      local -= argument.getSize();
      emitter.local(argument.getOpcode(Opcodes.ILOAD), local);
    }
  }

  /** Returns the local of a stored argument; {@code end} is the result of {@link #store}. */
  public static int localOf(int argument, Type[] arguments, int end) {
    int local = end;
    for (int i = 0; i <= argument; i++) {
      local -= arguments[i].getSize();
    }
    return local;
  }

  /** Returns the number of locals that the arguments of a call take, without its receiver. */
  public static int sizeOf(String descriptor) {
    return (Type.getArgumentsAndReturnSizes(descriptor) >> 2) - 1;
  }
}
