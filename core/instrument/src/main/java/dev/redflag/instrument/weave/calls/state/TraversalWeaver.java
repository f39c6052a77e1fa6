package dev.redflag.instrument.weave.calls.state;

import static org.objectweb.asm.Opcodes.DUP;

import dev.redflag.instrument.flow.StreamUse;
import dev.redflag.instrument.weave.emit.Arguments;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Instruments traversals by streams. A traversal spans several calls, so the calls of the method
 * must be presented in code order.
 */
@NullMarked
final class TraversalWeaver {
  private final Body body;
  private final StreamUse streams;

  TraversalWeaver(Body body) {
    this.body = body;
    this.streams = new StreamUse(body.method, body.facts.withoutProbes);
  }

  /** Returns a call's name in the method table. For a stream source, it shows the stream's use. */
  String lookupName(MethodInsnNode insn) {
    return streams.nameOf(insn);
  }

  /**
   * Instruments the terminal operation of a stream that was created elsewhere.
   *
   * @return whether the call is one, and so needs no other hook for its receiver
   */
  boolean tryWeaveStreamEnd(MethodInsnNode insn) {
    boolean shortCircuits = streams.endsShort(insn);
    if (!shortCircuits && !streams.ends(insn)) {
      return false;
    }
    int site = body.site(insn.owner, insn.name, insn.desc);
    if (site != 0) {
      Emitter before = Emitter.before(body.code, insn);
      Type[] arguments = Type.getArgumentTypes(insn.desc);
      int end = Arguments.store(before, arguments, body.locals.firstFree());
      before.op(DUP).push(shortCircuits ? 1 : 0).push(site).call(Hooks.STREAMED); // stream
      Arguments.load(before, arguments, end); // stream a b
    }
    return true;
  }
}
