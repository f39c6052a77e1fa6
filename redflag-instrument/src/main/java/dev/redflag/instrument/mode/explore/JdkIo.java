package dev.redflag.instrument.mode.explore;

import static dev.redflag.instrument.mode.explore.ExploreHooks.OBJECT;

import dev.redflag.instrument.schedule.MethodCode;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Reports the sockets, pipes and selectors of the JDK. Its blocking operations retry after a poll
 * if the descriptor turns out to be non-blocking, so the scheduler needs to intercept only the
 * polls.
 */
final class JdkIo {
  private static final String HOOK = "java/redflag/ExploreIoHook";
  private static final String NIO = "sun/nio/ch/";
  private static final String DESCRIPTOR = "Ljava/io/FileDescriptor;";

  /** The methods that begin an operation on the field {@code fd}. */
  private static final Set<String> BEGINNINGS =
      Set.of(
          "NioSocketImpl.beginRead",
          "NioSocketImpl.beginWrite",
          "NioSocketImpl.beginAccept",
          "SocketChannelImpl.beginRead",
          "SocketChannelImpl.beginWrite",
          "ServerSocketChannelImpl.begin",
          "SourceChannelImpl.beginRead",
          "SinkChannelImpl.beginWrite");

  private JdkIo() {}

  static void weave(MethodCode code) {
    if (!code.owner.name.startsWith(NIO)) {
      return;
    }
    String method = code.owner.name.substring(NIO.length()) + '.' + code.method.name;
    for (AbstractInsnNode insn : code.original) {
      if (ExploreHooks.returns(insn)) {
        weaveReturn(code, method, insn);
      } else if (insn instanceof MethodInsnNode call) {
        weaveCall(code, method, call);
      }
    }
  }

  private static void weaveReturn(MethodCode code, String method, AbstractInsnNode insn) {
    if (BEGINNINGS.contains(method)) {
      code.before(
          insn,
          new VarInsnNode(Opcodes.ALOAD, 0),
          new FieldInsnNode(Opcodes.GETFIELD, code.owner.name, "fd", DESCRIPTOR),
          new InsnNode(method.endsWith("Write") ? Opcodes.ICONST_1 : Opcodes.ICONST_0),
          hook("operating", "(" + OBJECT + "Z)V"));
    } else if (method.equals("Net.connect")
        && code.method.desc.endsWith(
            "ProtocolFamily;" + DESCRIPTOR + "Ljava/net/InetAddress;I)I")) {
      code.before(insn, new VarInsnNode(Opcodes.ILOAD, 3), hook("connecting", "(I)V"));
    } else if (method.equals("UnixDomainSockets.connect")
        || method.equals("DatagramChannelImpl.beginRead")
        || method.equals("DatagramChannelImpl.translateInterestOps")) {
      code.before(insn, new InsnNode(Opcodes.ICONST_M1), hook("connecting", "(I)V"));
    }
  }

  private static void weaveCall(MethodCode code, String method, MethodInsnNode call) {
    int local = code.method.maxLocals;
    switch (call.owner + '.' + call.name + call.desc) {
      case NIO + "Net.listen(" + DESCRIPTOR + "I)V" -> {
        code.before(
            call,
            new InsnNode(Opcodes.DUP2),
            new InsnNode(Opcodes.POP),
            new VarInsnNode(Opcodes.ASTORE, local));
        code.after(
            call, new VarInsnNode(Opcodes.ALOAD, local), hook("listening", "(" + OBJECT + ")V"));
      }
      case NIO + "Net.poll(" + DESCRIPTOR + "IJ)I" -> {
        if (!method.startsWith("Net.")) {
          code.before(
              call,
              new VarInsnNode(Opcodes.LSTORE, local), // descriptor, event
              new InsnNode(Opcodes.DUP2),
              new VarInsnNode(Opcodes.LLOAD, local),
              hook("polling", "(" + OBJECT + "IJ)J"));
          code.after(call, hook("polled", "()V"));
        }
      }
      case NIO + "EPoll.wait(IJII)I" -> {
        code.before(
            call,
            new VarInsnNode(Opcodes.ISTORE, local),
            new VarInsnNode(Opcodes.ISTORE, local + 1),
            new VarInsnNode(Opcodes.LSTORE, local + 2), // descriptor
            new InsnNode(Opcodes.DUP),
            new VarInsnNode(Opcodes.ILOAD, local),
            hook("selecting", "(II)I"),
            new VarInsnNode(Opcodes.ISTORE, local),
            new VarInsnNode(Opcodes.LLOAD, local + 2),
            new VarInsnNode(Opcodes.ILOAD, local + 1),
            new VarInsnNode(Opcodes.ILOAD, local));
        code.after(call, hook("polled", "()V"));
      }
      default -> {}
    }
  }

  private static AbstractInsnNode hook(String name, String descriptor) {
    return new MethodInsnNode(Opcodes.INVOKESTATIC, HOOK, name, descriptor, false);
  }
}
