package dev.redflag.instrument.mode.sampling;

import dev.redflag.happensbefore.RuleSet;
import dev.redflag.instrument.flow.Operands;
import dev.redflag.instrument.jdk.JdkStates;
import dev.redflag.runtime.mode.sampling.CallPlaces;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** The calls at which the sampling detectors can watch a non-thread-safe JDK object. */
@NullMarked
public final class ObjectCalls {
  private static final List<String> STATELESS =
      List.of(
          "java/util/Optional",
          "java/util/Random",
          "java/util/Locale",
          "java/util/UUID",
          "java/util/Comparator",
          "java/util/Map$Entry");

  /** The table is loaded when the first call is armed. */
  private static final class Table {
    static final JdkStates STATES = new JdkStates(RuleSet.ofJdk());
  }

  private ObjectCalls() {}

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

  /** Returns the code that passes the receiver to the hook. The arguments wait in unused locals. */
  static InsnList hook(MethodInsnNode call, int firstFreeLocal, int number) {
    Objects.requireNonNull(Table.STATES);
    return Operands.below(
        Operands.aboveTarget(call),
        firstFreeLocal,
        new InsnNode(Opcodes.DUP), // receiver receiver
        new LdcInsnNode(CallPlaces.INDEX),
        new LdcInsnNode(number), // receiver receiver index number
        SiteWeaver.call("read", "(Ljava/lang/Object;II)V"));
  }
}
