package dev.redflag.instrument.mode.sampling;

import dev.redflag.happensbefore.RuleSet;
import dev.redflag.instrument.flow.Operands;
import dev.redflag.instrument.jdk.JdkStates;
import dev.redflag.runtime.mode.sampling.CallPlaces;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** The hook of a call at which the sampling detectors watch a non-thread-safe JDK object. */
@NullMarked
final class ObjectCalls {
  /** The table is loaded when the first call is armed. */
  private static final class Table {
    static final JdkStates STATES = new JdkStates(RuleSet.ofJdk());
  }

  private ObjectCalls() {}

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
