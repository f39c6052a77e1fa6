package dev.redflag.instrument.classfile;

import dev.redflag.runtime.doubt.NativeIo;
import dev.redflag.runtime.hook.NativeSegmentChecks;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.work.RunningTests;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;

/**
 * Withdraws the runtime's reasons for not recording accesses, before a class runs that could
 * invalidate them. It goes by the names of the members that the class uses.
 */
@NullMarked
public final class SkippedAccesses {
  private static final int CONSTANT_NAME_AND_TYPE = 12;

  private SkippedAccesses() {}

  /**
   * Examines a class that is being loaded.
   *
   * @param checked whether its accesses are checked
   * @param dependency whether it comes from a dependency of the project
   */
  public static void restrictFor(
      ClassShape shape, ClassReader reader, boolean checked, boolean dependency) {
    boolean runsFromOutside = !shape.nativeMethods().isEmpty();
    boolean listensToJvm = false;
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
        case "addShutdownHook", "upcallStub" -> runsFromOutside = true;
        case "addNotificationListener" -> listensToJvm = true;
        case "reinterpret", "withTargetLayout" -> NativeSegmentChecks.expectForeignPointers();
        case "handle" ->
            listensToJvm |= reader.readUTF8(offset + 2, buffer).endsWith("/SignalHandler;");
        default -> {}
      }
    }
    // The JVM may run such code in a thread that the program neither starts nor wakes. A test JVM
    // that a signal shuts down fails anyway, and a library's native threads synchronize invisibly.
    boolean ofTestLibrary = dependency && RunningTests.haveStarted();
    if ((listensToJvm || (runsFromOutside && !ofTestLibrary))
        && (checked || !LoneThread.restarts())) {
      LoneThread.endForGood();
    }
  }
}
