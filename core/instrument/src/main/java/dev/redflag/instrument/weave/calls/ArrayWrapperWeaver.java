package dev.redflag.instrument.weave.calls;

import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.DUP2;
import static org.objectweb.asm.Opcodes.INVOKEVIRTUAL;

import dev.redflag.instrument.weave.emit.Arguments;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/** Instruments the program's calls that create or use a JDK object which keeps an array. */
@NullMarked
public final class ArrayWrapperWeaver {
  private ArrayWrapperWeaver() {}

  /** Returns true for a stream or a reader that reads the array which its constructor was given. */
  public static boolean isStream(String internalName) {
    return internalName.equals("java/io/ByteArrayInputStream")
        || internalName.equals("java/io/CharArrayReader");
  }

  static void weave(Body body, MethodInsnNode insn) {
    if (insn.name.equals("<init>") && isStream(insn.owner)) {
      weaveConstructor(body, insn);
    } else if (insn.getOpcode() == INVOKEVIRTUAL
        && insn.desc.equals("(Ljava/net/DatagramPacket;)V")
        && (insn.name.equals("send") || insn.name.equals("receive"))) {
      weavePacket(body, insn);
    }
  }

  private static void weaveConstructor(Body body, MethodInsnNode insn) {
    int site = body.wrapperSite(insn.owner);
    if (site != 0) {
      Type[] arguments = Type.getArgumentTypes(insn.desc);
      Emitter before = Emitter.before(body.code, insn); //                 stream a b
      int end = Arguments.store(before, arguments, body.locals.firstFree());
      Arguments.load(before.op(DUP), arguments, end); //                   stream stream a b
      Emitter.after(body.code, insn).push(site).call(Hooks.WRAPPER_MADE);
    }
  }

  private static void weavePacket(Body body, MethodInsnNode insn) {
    int site = body.site(insn.owner, insn.name, insn.desc);
    if (site != 0) {
      boolean receives = insn.name.equals("receive");
      Emitter before = Emitter.before(body.code, insn).op(DUP2); // socket packet socket packet
      Emitter hook = receives ? Emitter.after(body.code, insn) : before;
      hook.push(receives ? 1 : 0).push(site).call(Hooks.PACKET_USED);
    }
  }
}
