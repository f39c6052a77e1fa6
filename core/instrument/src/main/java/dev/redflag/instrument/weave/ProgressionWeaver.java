package dev.redflag.instrument.weave;

import dev.redflag.instrument.flow.Elements;
import dev.redflag.instrument.optimize.CountedLoop;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;

/**
 * Emits the tracking of one progression of a counted loop. Three locals hold its array, its first
 * index and the index that would continue it. The code compares each access with them, so it is
 * correct for any sequence of indexes.
 */
@NullMarked
final class ProgressionWeaver {
  private final Body body;
  private final AbstractInsnNode access;
  private final int step;
  private final int array;
  private final int first;
  private final int next;

  ProgressionWeaver(Body body, CountedLoop loop, AbstractInsnNode access) {
    this.body = body;
    this.access = access;
    step = loop.increment().step();
    array = body.locals.progression(access);
    first = array + 1;
    next = array + 2;
  }

  /** Empties the progression, before the loop. */
  void begin(Emitter at) {
    at.op(Opcodes.ACONST_NULL).local(Opcodes.ASTORE, array);
  }

  /** Adds the access. This consumes an array and an index, as a check of one element does. */
  void advance(Emitter at) {
    at.op(Opcodes.DUP2); // array index array index
    pushArguments(at).call(Hooks.ADVANCE).local(Opcodes.ISTORE, first); // array index
    at.pushProgramValue(step).op(Opcodes.IADD).local(Opcodes.ISTORE, next); // array
    at.local(Opcodes.ASTORE, array);
  }

  /** Checks the progression, at an exit of the loop. */
  void check(Emitter at) {
    pushArguments(at).call(Hooks.CHECK_PROGRESSION);
  }

  private Emitter pushArguments(Emitter at) {
    return at.local(Opcodes.ALOAD, array)
        .local(Opcodes.ILOAD, first)
        .local(Opcodes.ILOAD, next)
        .pushProgramValue(step)
        .pushThread(body)
        .push(body.deferredCheck(access).site())
        .push(Elements.isStore(access.getOpcode()) ? 1 : 0);
  }
}
