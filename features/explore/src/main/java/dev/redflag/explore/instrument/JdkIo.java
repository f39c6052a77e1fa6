package dev.redflag.explore.instrument;

import static dev.redflag.explore.instrument.ExploreHooks.OBJECT;

import dev.redflag.instrument.flow.FrameLocals;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.pipeline.MethodCode;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.IntInsnNode;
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

  /** The methods that write through a channel. Their first parameters describe the bytes. */
  private static final Set<String> WRITES =
      Set.of("SocketChannelImpl.write", "SocketChannelImpl.implWrite", "SinkChannelImpl.write");

  private JdkIo() {}

  static void weave(MethodCode code) {
    if (!code.owner.name.startsWith(NIO)) {
      return;
    }
    String method = code.owner.name.substring(NIO.length()) + '.' + code.method.name;
    if (WRITES.contains(method)) {
      completeWrites(code);
    }
    for (AbstractInsnNode insn : code.original) {
      if (Instructions.isReturn(insn.getOpcode())) {
        weaveReturn(code, method, insn);
      } else if (insn instanceof MethodInsnNode call) {
        weaveCall(code, method, call);
      }
    }
  }

  /** Makes a channel in blocking mode write every byte, although its descriptor does not block. */
  private static void completeWrites(MethodCode code) {
    int total = code.scratch;
    code.atEntry(
        new InsnNode(Opcodes.ICONST_1),
        new IntInsnNode(Opcodes.NEWARRAY, Opcodes.T_LONG),
        new VarInsnNode(Opcodes.ASTORE, total));
    for (AbstractInsnNode insn : code.original) {
      if (insn instanceof FrameNode frame) {
        frame.local = FrameLocals.with(frame.local, total, List.of("[J"));
      } else if (insn instanceof MethodInsnNode call
          && call.owner.equals(NIO + "IOUtil")
          && call.name.equals("write")) {
        InsnList filter =
            MethodCode.list(
                new VarInsnNode(Opcodes.ALOAD, total),
                new VarInsnNode(Opcodes.ALOAD, 0),
                new MethodInsnNode(Opcodes.INVOKEVIRTUAL, code.owner.name, "isBlocking", "()Z"),
                new VarInsnNode(Opcodes.ALOAD, 1));
        if (call.desc.endsWith("J")) {
          filter.add(new VarInsnNode(Opcodes.ILOAD, 2));
          filter.add(new VarInsnNode(Opcodes.ILOAD, 3));
          filter.add(hook("written", "(J[JZ[" + OBJECT + "II)J"));
        } else {
          filter.add(hook("written", "(I[JZ" + OBJECT + ")I"));
        }
        code.after(call, filter.toArray());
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
    int local = code.firstOperand();
    switch (call.owner + '.' + call.name + call.desc) {
      case NIO + "Net.listen(" + DESCRIPTOR + "I)V" -> {
        code.before(call, new InsnNode(Opcodes.DUP2));
        code.after(call, hook("listening", "(" + OBJECT + "I)V"));
      }
      case NIO + "Net.accept(" + DESCRIPTOR + DESCRIPTOR + "[Ljava/net/InetSocketAddress;)I",
          NIO + "UnixDomainSockets.accept(" + DESCRIPTOR + DESCRIPTOR + "[Ljava/lang/String;)I" -> {
        code.below(
            call,
            Arrays.copyOfRange(Type.getArgumentTypes(call.desc), 1, 3),
            new InsnNode(Opcodes.DUP),
            new VarInsnNode(Opcodes.ASTORE, local + 3));
        code.after(
            call,
            new InsnNode(Opcodes.DUP),
            new VarInsnNode(Opcodes.ALOAD, local + 3),
            hook("accepted", "(I" + OBJECT + ")V"));
      }
      case NIO + "Net.connect(" + DESCRIPTOR + "Ljava/net/InetAddress;I)I" -> {
        if (method.equals("NioSocketImpl.connect")
            && code.method.desc.equals("(Ljava/net/SocketAddress;I)V")) {
          code.before(
              call,
              new InsnNode(Opcodes.DUP),
              new VarInsnNode(Opcodes.ILOAD, 2),
              new VarInsnNode(Opcodes.ALOAD, 0), // port, timeout, socket
              hook("beforeConnect", "(II" + OBJECT + ")V"));
        }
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
