package dev.redflag.instrument.weave.calls;

import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import dev.redflag.runtime.doubt.NativeIo;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Weaves the calls that may be of a library's native I/O methods, judged by their names. Another
 * class may not be loaded yet, so the runtime decides whether its method is native.
 */
@NullMarked
final class NativeIoWeaver {
  private static final List<String> OUTPUT = List.of("write", "send", "connect", "uringenter");
  private static final List<String> INPUT =
      List.of("read", "recv", "receive", "accept", "uringenter");

  private NativeIoWeaver() {}

  static void weave(Body body, MethodInsnNode call) {
    boolean mayBeNative =
        body.context.isOwn(call.owner)
            ? body.context.declaresNative(call.name)
            : call.getOpcode() == Opcodes.INVOKESTATIC && !call.owner.startsWith("java/");
    if (!mayBeNative) {
      return;
    }
    String name = call.name.toLowerCase(Locale.ROOT).replace("thread", "");
    boolean sends = containsAny(name, OUTPUT);
    boolean receives = containsAny(name, INPUT);
    if (!(sends || receives) || isModelled(call, name) || !isNativeStyle(body, call)) {
      return;
    }
    String method = call.owner.replace('/', '.') + '.' + call.name;
    if (sends) {
      emit(Emitter.before(body.code, call), method, NativeIo.SENDING);
    }
    emit(Emitter.after(body.code, call), method, receives ? NativeIo.RECEIVED : NativeIo.SENT);
  }

  /** Rules model Netty's epoll and kqueue streams exactly, but not its datagrams. */
  private static boolean isModelled(MethodInsnNode call, String name) {
    return call.owner.matches(".*netty/channel/(unix|epoll|kqueue)/.*")
        && !containsAny(name, List.of("sendto", "recvfrom", "msg"));
  }

  /** Spares most Java helpers of other classes the hook: native I/O takes handles and buffers. */
  private static boolean isNativeStyle(Body body, MethodInsnNode call) {
    Type[] arguments = Type.getArgumentTypes(call.desc);
    return body.context.isOwn(call.owner)
        || arguments.length == 0
        || arguments[0].getSort() < Type.ARRAY
        || arguments[0].getClassName().equals("java.io.FileDescriptor");
  }

  private static boolean containsAny(String name, List<String> words) {
    for (String word : words) {
      if (name.contains(word)) {
        return true;
      }
    }
    return false;
  }

  private static void emit(Emitter emitter, String method, int role) {
    emitter.add(new LdcInsnNode(method)).push(role).call(Hooks.NATIVE_IO);
  }
}
