package dev.redflag.instrument.weave.calls;

import dev.redflag.happensbefore.PossibleEdge;
import dev.redflag.instrument.weave.emit.Arguments;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Weaves the calls that may be an end of a happens-before edge for which there is no rule. */
@NullMarked
final class PossibleEdgeWeaver {
  /** Locals to skip, besides those for the arguments: other hooks of the call may use them. */
  private static final int SPARE = 16;

  private PossibleEdgeWeaver() {}

  static void weave(Body body, MethodInsnNode call) {
    PossibleEdge edge = PossibleEdge.of(body.classPlan.scope().unmodelled(), call.owner, call.name);
    if (edge == null || (edge.channel() == null && call.getOpcode() == Opcodes.INVOKESTATIC)) {
      return;
    }
    Type[] arguments = Type.getArgumentTypes(call.desc);
    int channel = body.locals.firstFree() + 2 * arguments.length + SPARE;
    Emitter before = Emitter.before(body.code, call);
    if (edge.channel() == null) { //                                      receiver arguments
      int end = Arguments.store(before, arguments, channel + 1); // receiver
      before.op(Opcodes.DUP).local(Opcodes.ASTORE, channel);
      Arguments.load(before, arguments, end); //                    receiver arguments
    } else {
      before.add(new LdcInsnNode(edge.channel())).local(Opcodes.ASTORE, channel);
    }
    String description = "a call of " + call.owner.replace('/', '.') + "." + call.name;
    if (edge.acquiresFirst()) {
      acquire(before, channel, description);
    }
    if (edge.releases()) {
      release(before, channel);
    }
    Emitter after = Emitter.after(body.code, call);
    if (edge.acquires()) {
      acquire(after, channel, description);
    }
    if (edge.releases() && edge.acquires()) {
      release(after, channel); // what a function has computed during the call
    }
  }

  private static void acquire(Emitter emitter, int channel, String description) {
    emitter
        .local(Opcodes.ALOAD, channel)
        .add(new LdcInsnNode(description))
        .call(Hooks.POSSIBLE_EDGE);
  }

  private static void release(Emitter emitter, int channel) {
    emitter.local(Opcodes.ALOAD, channel).op(Opcodes.ACONST_NULL).call(Hooks.POSSIBLE_EDGE);
  }
}
