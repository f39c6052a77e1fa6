package dev.redflag.instrument.output;

import dev.redflag.instrument.classfile.MethodPatch;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodNode;

/** Reports each connection, write to a socket and start or end of a process to {@code JvmHook}. */
final class OutputPatch extends MethodPatch {
  static final String HOOK = "java/redflag/JvmHook";

  private static final String SOCKET_ADDRESS = "Ljava/net/SocketAddress;";
  private static final String INET_SOCKET_ADDRESS = "Ljava/net/InetSocketAddress;";
  private static final String INET_ADDRESS = "Ljava/net/InetAddress;";

  /**
   * A class and its methods. The target of a call is its address parameter, or else the field with
   * this name and type, or else the receiver.
   */
  private record Place(String type, String field, String descriptor, List<String> methods) {}

  /** To connect a datagram socket sends nothing. */
  private static final List<Place> JDK =
      List.of(
          new Place("java/lang/ProcessBuilder", "", "", List.of("start")),
          new Place("java/lang/ProcessHandleImpl", "", "", List.of("destroyProcess")),
          new Place(
              "sun/nio/ch/NioSocketImpl", "address", INET_ADDRESS, List.of("connect", "write")),
          new Place(
              "sun/nio/ch/SocketChannelImpl",
              "remoteAddress",
              SOCKET_ADDRESS,
              List.of("connect", "blockingConnect", "write", "blockingWriteFully")),
          new Place(
              "sun/nio/ch/AsynchronousSocketChannelImpl",
              "remoteAddress",
              INET_SOCKET_ADDRESS,
              List.of("connect", "write")),
          new Place(
              "sun/nio/ch/DatagramChannelImpl",
              "remoteAddress",
              INET_SOCKET_ADDRESS,
              List.of("send", "write")));

  /** The native transports of Netty, which other libraries often relocate. */
  private static final Place NETTY =
      new Place(
          "netty/channel/unix/Socket",
          "",
          "",
          List.of("connect", "sendTo", "sendToAddress", "sendToAddresses"));

  private final Place place;

  private OutputPatch(Place place) {
    super(place.methods.toArray(new String[0]));
    this.place = place;
  }

  /** Returns the classes of the JDK that get the patch. */
  static List<String> jdkClasses() {
    return JDK.stream().map(Place::type).toList();
  }

  /** Returns the patched class, or null if it needs no patch. */
  static byte @Nullable [] apply(String name, byte[] bytes) {
    for (Place place : JDK) {
      if (place.type.equals(name)) {
        return new OutputPatch(place).applyTo(bytes);
      }
    }
    return name.endsWith(NETTY.type) ? new OutputPatch(NETTY).applyTo(bytes) : null;
  }

  @Override
  protected boolean tryPatch(MethodNode method) {
    if (method.instructions.size() == 0 || (method.access & Opcodes.ACC_STATIC) != 0) {
      return false;
    }
    MethodNode hook = new MethodNode();
    boolean isDatagram = place.type.contains("Datagram") || method.name.startsWith("sendTo");
    hook.visitLdcInsn(isDatagram ? "udp" : "tcp");
    int address = parameterOf(method, SOCKET_ADDRESS, INET_SOCKET_ADDRESS, INET_ADDRESS);
    hook.visitVarInsn(Opcodes.ALOAD, address);
    if (address == 0 && !place.field.isEmpty()) {
      hook.visitFieldInsn(Opcodes.GETFIELD, place.type, place.field, place.descriptor);
    }
    if (address == 0 && place.descriptor.equals(INET_ADDRESS)) {
      hook.visitVarInsn(Opcodes.ALOAD, 0);
      hook.visitFieldInsn(Opcodes.GETFIELD, place.type, "port", "I");
    } else if (method.desc.contains(INET_ADDRESS + 'I')) {
      hook.visitVarInsn(Opcodes.ILOAD, address + 1);
    } else {
      hook.visitInsn(Opcodes.ICONST_0);
    }
    hook.visitMethodInsn(
        Opcodes.INVOKESTATIC, HOOK, "onOutput", "(Ljava/lang/String;Ljava/lang/Object;I)V", false);
    method.instructions.insert(hook.instructions);
    method.maxStack = Math.max(3, method.maxStack);
    return true;
  }

  /** Returns the local variable of the first parameter of some types, or 0 if there is none. */
  private static int parameterOf(MethodNode method, String... descriptors) {
    int local = 1;
    for (Type parameter : Type.getArgumentTypes(method.desc)) {
      if (List.of(descriptors).contains(parameter.getDescriptor())) {
        return local;
      }
      local += parameter.getSize();
    }
    return 0;
  }
}
