package dev.redflag.instrument.jdk;

import dev.redflag.happensbefore.JdkFact;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.MethodInsnNode;

/** The calls whose receiver may be a non-thread-safe JDK object, judged by their names alone. */
@NullMarked
public final class WatchableCalls {

  private WatchableCalls() {}

  /**
   * Returns true for a call on a type of {@code java.util} or {@code java.text} that may have
   * state.
   */
  public static boolean isWatchable(MethodInsnNode call) {
    boolean onObject = call.getOpcode() != Opcodes.INVOKESTATIC && !call.name.equals("<init>");
    String owner = call.owner;
    return onObject
        && (owner.startsWith("java/util/") || owner.startsWith("java/text/"))
        && owner.lastIndexOf('/') == "java/util".length()
        && !JdkFact.UNWATCHED.holdsFor(owner);
  }
}
