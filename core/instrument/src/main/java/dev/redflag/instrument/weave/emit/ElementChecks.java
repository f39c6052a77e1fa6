package dev.redflag.instrument.weave.emit;

import static org.objectweb.asm.Opcodes.DUP2_X1;
import static org.objectweb.asm.Opcodes.DUP2_X2;
import static org.objectweb.asm.Opcodes.DUP_X2;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.POP2;

import dev.redflag.instrument.flow.Elements;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;

/** Emits the check of an array access, or of a call that has the same operands. */
@NullMarked
public final class ElementChecks {
  private ElementChecks() {}

  /** Emits a check that consumes an array and an index, for the opcode of a load or a store. */
  public static void check(Body body, Emitter at, int site, int opcode) {
    boolean write = Elements.isStore(opcode);
    at.push(site);
    if (body.plan.cached().asksForPermit(opcode)) {
      at.pushThread(body).call(write ? Hooks.WRITE_ARRAY_OF_LIBRARY : Hooks.READ_ARRAY_OF_LIBRARY);
    } else if (body.plan.cached().inlines(opcode)) {
      at.pushThread(body).call(write ? Hooks.WRITE_ARRAY_INLINE : Hooks.READ_ARRAY_INLINE);
    } else {
      at.call(body, write ? Hooks.WRITE_ARRAY : Hooks.READ_ARRAY);
    }
  }

  /** Emits the check before a store; {@code wide} is true if the value takes two stack slots. */
  public static void checkStore(Body body, Emitter before, boolean wide, int site) {
    copyLocation(before, wide);
    check(body, before, site, Opcodes.IASTORE); // array index value
  }

  /** Pushes copies of the array and the index of a store, above its value. */
  public static void copyLocation(Emitter before, boolean wide) {
    if (wide) { // array index value
      before.op(DUP2_X2).op(POP2); // value array index
      before.op(DUP2_X2); // array index value array index
    } else {
      before.op(DUP_X2).op(POP); // value array index
      before.op(DUP2_X1); // array index value array index
    }
  }
}
