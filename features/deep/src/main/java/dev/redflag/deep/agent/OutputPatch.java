package dev.redflag.deep.agent;

import dev.redflag.instrument.classfile.MethodPatch;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodNode;

/** Reports each connection, write to a socket and start of a process to {@code JvmHook}. */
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

  /** Patches the classes now, because the JVM shows no transformer what another one loads. */
  static void install(Instrumentation instrumentation)
      throws ClassNotFoundException, UnmodifiableClassException {
    List<Class<?>> classes = new ArrayList<>();
    for (Place place : JDK) {
      classes.add(Class.forName(place.type.replace('/', '.'), false, null));
    }
    instrumentation.addTransformer(new Transformer(), true);
    instrumentation.retransformClasses(classes.toArray(new Class<?>[0]));
  }

  private static final class Transformer implements ClassFileTransformer {
    @Override
    public byte @Nullable [] transform(
        @Nullable ClassLoader loader,
        @Nullable String name,
        @Nullable Class<?> redefined,
        @Nullable ProtectionDomain domain,
        byte[] bytes) {
      for (Place place : JDK) {
        if (place.type.equals(name)) {
          return new OutputPatch(place).applyTo(bytes);
        }
      }
      return (name != null && name.endsWith(NETTY.type))
          ? new OutputPatch(NETTY).applyTo(bytes)
          : null;
    }
  }

  @Override
  protected boolean tryPatch(MethodNode method) {
    if (method.instructions.size() == 0 || (method.access & Opcodes.ACC_STATIC) != 0) {
      return false;
    }
    int address = addressParameterOf(method);
    MethodNode hook = new MethodNode();
    hook.visitVarInsn(Opcodes.ALOAD, address);
    if (address == 0 && !place.field.isEmpty()) {
      hook.visitFieldInsn(Opcodes.GETFIELD, place.type, place.field, place.descriptor);
    }
    hook.visitMethodInsn(Opcodes.INVOKESTATIC, HOOK, "onOutput", "(Ljava/lang/Object;)V", false);
    method.instructions.insert(hook.instructions);
    method.maxStack = Math.max(1, method.maxStack);
    return true;
  }

  /** Returns the local variable of the first address, or 0 if the method takes none. */
  private static int addressParameterOf(MethodNode method) {
    int local = 1;
    for (Type parameter : Type.getArgumentTypes(method.desc)) {
      if (List.of(SOCKET_ADDRESS, INET_SOCKET_ADDRESS, INET_ADDRESS)
          .contains(parameter.getDescriptor())) {
        return local;
      }
      local += parameter.getSize();
    }
    return 0;
  }
}
