package dev.redflag.instrument.weave.emit;

import static org.objectweb.asm.Opcodes.DUP2_X1;
import static org.objectweb.asm.Opcodes.DUP2_X2;
import static org.objectweb.asm.Opcodes.DUP_X2;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.POP2;

import org.jspecify.annotations.NullMarked;

/** Emits the check before an array store, or before a call that has the same operands. */
@NullMarked
public final class ElementStores {
  private ElementStores() {}

  /** Emits the check; {@code wide} is true if the value takes two stack slots. */
  public static void check(Body body, Emitter before, boolean wide, int site) {
    if (wide) { // array index value
      before.op(DUP2_X2).op(POP2); // value array index
      before.op(DUP2_X2); // array index value array index
    } else {
      before.op(DUP_X2).op(POP); // value array index
      before.op(DUP2_X1); // array index value array index
    }
    before.push(site).call(body, Hooks.WRITE_ARRAY); // array index value
  }
}
