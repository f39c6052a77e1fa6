package dev.redflag.instrument.jdk;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.MethodInsnNode;

/** The calls whose receiver may be a non-thread-safe JDK object, judged by their names alone. */
@NullMarked
public final class WatchableCalls {
  private static final List<String> STATELESS =
      List.of(
          "java/util/Optional",
          "java/util/Random",
          "java/util/Locale",
          "java/util/UUID",
          "java/util/Comparator",
          "java/util/Map$Entry");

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
        && STATELESS.stream().noneMatch(owner::startsWith);
  }
}
