package dev.redflag.instrument.weave.calls.state;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;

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
   * Instruments the terminal operation of a stream. It reads the source, unless that was done where
   * the stream was created, and it lasts as long as its callbacks.
   *
   * @return whether the call is one, and so needs no other hook for its receiver
   */
  boolean tryWeaveStreamEnd(MethodInsnNode insn) {
    if (insn.getOpcode() != INVOKEINTERFACE || !StreamUse.isEnd(insn.owner, insn.name)) {
      return false;
    }
    boolean reads = streams.endsShort(insn) || streams.ends(insn);
    boolean isFollowed =
        StreamUse.runs(insn.owner, insn.name) && ThrowingCallWeaver.canGuard(body, insn);
    int site = (reads || isFollowed) ? body.site(insn.owner, insn.name, insn.desc) : 0;
    if (site == 0) {
      return true;
    }
    int shortCircuits = StreamUse.mayStopEarly(insn.name) ? 1 : 0;
    Emitter before = Emitter.before(body.code, insn);
    Type[] arguments = Type.getArgumentTypes(insn.desc);
    int end = Arguments.store(before, arguments, body.locals.firstFree());
    int stream = end + StateCall.SPARE_LOCALS;
    if (reads) {
      before.op(DUP).push(shortCircuits).push(site).call(Hooks.STREAMED); // stream
    }
    if (isFollowed) {
      before.op(DUP).local(ASTORE, stream);
    }
    Arguments.load(before, arguments, end); // stream a b
    if (isFollowed) {
      before.local(ALOAD, stream).push(shortCircuits);
      ThrowingCallWeaver.follow(body, insn, before, Hooks.STREAM_TRYING, stream, site);
    }
    return true;
  }
}
