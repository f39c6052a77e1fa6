package dev.redflag.instrument.classfile;

import dev.redflag.runtime.doubt.NativeIo;
import dev.redflag.runtime.hook.NativeSegmentChecks;
import dev.redflag.runtime.thread.SingleThread;
import dev.redflag.runtime.thread.YoungObjects;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;

/**
 * Withdraws the runtime's reasons for not recording accesses, before a class runs that could
 * invalidate them. It goes by the names of the members that the class uses.
 */
@NullMarked
public final class SkippedAccesses {
  private static final int CONSTANT_NAME_AND_TYPE = 12;

  private SkippedAccesses() {}

  /** Examines a class that is being loaded. */
  public static void restrictFor(ClassShape shape, ClassReader reader) {
    if (shape.hasFinalizer() || !shape.nativeMethods().isEmpty()) {
      SingleThread.end();
    }
    for (String method : shape.nativeMethods()) {
      NativeIo.declare(shape.className() + '.' + method);
    }
    char[] buffer = new char[reader.getMaxStringLength()];
    for (int i = 1; i < reader.getItemCount(); i++) {
      int offset = reader.getItem(i);
      if (offset == 0 || reader.readByte(offset - 1) != CONSTANT_NAME_AND_TYPE) {
        continue;
      }
      String name = reader.readUTF8(offset, buffer);
      switch (name) {
        case "addShutdownHook", "addNotificationListener", "upcallStub" -> SingleThread.end();
        case "reinterpret", "withTargetLayout" -> NativeSegmentChecks.expectForeignPointers();
        case "handle", "register" -> {
          String descriptor = reader.readUTF8(offset + 2, buffer);
          if (descriptor.endsWith("/SignalHandler;") || descriptor.endsWith("$Cleanable;")) {
            SingleThread.end();
          }
        }
        // These access modes can pass a reference with neither a race nor an edge.
        case "getOpaque",
            "setOpaque",
            "getReferenceOpaque",
            "putReferenceOpaque",
            "weakCompareAndSet",
            "weakCompareAndSetPlain",
            "weakCompareAndSetAcquire",
            "weakCompareAndSetRelease",
            "compareAndExchangeAcquire",
            "compareAndExchangeRelease",
            "getAndSetAcquire",
            "getAndSetRelease" -> {
          if (passesReference(name, reader.readUTF8(offset + 2, buffer))) {
            YoungObjects.disable();
          }
        }
        default -> {}
      }
    }
  }

  /** The value is the result of a read, and the last argument of any other access. */
  private static boolean passesReference(String name, String descriptor) {
    if (!descriptor.startsWith("(")) {
      return false;
    }
    Type[] arguments = Type.getArgumentTypes(descriptor);
    boolean isRead = name.startsWith("get") || arguments.length == 0;
    Type value = isRead ? Type.getReturnType(descriptor) : arguments[arguments.length - 1];
    return value.getSort() >= Type.ARRAY || name.startsWith("getAndSet");
  }
}
