package dev.redflag.instrument.weave.calls.state;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.ILOAD;

import dev.redflag.instrument.weave.emit.Arguments;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import dev.redflag.runtime.jdk.objects.buffers.BufferCalls;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Instruments the absolute bulk operations of NIO buffers: {@code get} and {@code put} with an
 * index, an array or buffer, and optionally an offset and a length.
 */
@NullMarked
final class BufferRangeWeaver {
  private BufferRangeWeaver() {}

  /** Instruments a call if it is such an operation. */
  static void weave(Body body, MethodInsnNode insn) {
    boolean writes = insn.name.equals("put");
    if (!insn.owner.startsWith("java/nio/")
        || !insn.owner.endsWith("Buffer")
        || !(writes || insn.name.equals("get"))) {
      return;
    }
    Type[] arguments = Type.getArgumentTypes(insn.desc);
    boolean whole = arguments.length == 2;
    if (!(whole || arguments.length == 4)
        || arguments[0].getSort() != Type.INT
        || !StateCall.isReference(arguments[1])) {
      return;
    }
    int site = body.site(insn.owner, insn.name, insn.desc);
    if (site == 0) {
      return;
    }
    Emitter before = Emitter.before(body.code, insn);
    int end = Arguments.store(before, arguments, body.locals.firstFree()); // buffer
    before.op(DUP).local(ILOAD, end - 1).local(ALOAD, end - 2);
    if (whole) {
      before.push(0).push(0);
    } else {
      before.local(ILOAD, end - 3).local(ILOAD, end - 4);
    } // buffer buffer index other offset length
    int flags = (whole ? BufferCalls.WHOLE : 0) | (writes ? BufferCalls.WRITES : 0);
    before.push(flags).push(site).call(Hooks.BUFFER_RANGE); // buffer
    Arguments.load(before, arguments, end); // buffer index other offset length
  }
}
