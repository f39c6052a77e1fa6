package dev.redflag.instrument.weave.calls.state;

import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;

import dev.redflag.instrument.config.StateMethods;
import dev.redflag.instrument.weave.emit.Body;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Finds the calls of one method that read or write a non-thread-safe JDK object, and selects the
 * emitter for each.
 */
@NullMarked
public final class StateCallWeaver {
  private final Body body;
  private final StateMethods methods;
  private final ImplicitCallWeaver implicitCalls;
  private final TraversalWeaver traversals;

  /** Creates the weaver at the entry of a method that has no hooks yet. */
  public StateCallWeaver(Body body, StateMethods methods) {
    this.body = body;
    this.methods = methods;
    this.implicitCalls = new ImplicitCallWeaver(body, methods);
    this.traversals = new TraversalWeaver(body);
  }

  /** Instruments the effects of a call on its arguments and on its receiver. */
  public void weave(MethodInsnNode insn) {
    int[] argumentEntries = methods.arguments(insn.owner, insn.name, insn.desc);
    if (argumentEntries != null) {
      ArgumentWeaver.weave(body, insn, argumentEntries);
    }
    implicitCalls.weaveObjectsCall(insn);
    implicitCalls.weaveFormat(insn);
    if (insn.getOpcode() == INVOKESTATIC
        || insn.name.startsWith("<")
        || body.plan.nonEscaping().contains(insn)) {
      return;
    }
    BufferRangeWeaver.weave(body, insn);
    if (!traversals.tryWeaveStreamEnd(insn)) {
      weaveReceiver(insn);
    }
  }

  /** Instruments the calls that a string concatenation or a record's generated method makes. */
  public void weaveDynamic(InvokeDynamicInsnNode insn) {
    implicitCalls.weaveConcatenation(insn);
    implicitCalls.weaveRecordMethod(insn);
  }

  /** Instruments an array store if it passes a collection to {@code Objects.hash}. */
  public void weaveVarargsStore(AbstractInsnNode store) {
    implicitCalls.weaveHashArgument(store);
  }

  private void weaveReceiver(MethodInsnNode insn) {
    if (body.classPlan.isOptimized() && body.context.extendsObject(insn.owner)) {
      return; // Only a JDK superclass could give the receiver such state.
    }
    int entry = methods.number(insn.owner, traversals.lookupName(insn), insn.desc);
    boolean special = insn.getOpcode() == INVOKESPECIAL;
    if (entry == 0 || (special && insn.owner.equals("java/lang/Object"))) {
      return;
    }
    int site = body.site(insn.owner, insn.name, insn.desc);
    if (site == 0) {
      return;
    }
    int number = StateCall.numberOf(entry) | (special ? StateMethods.EXACT : 0);
    ReceiverWeaver.weave(body, insn, entry, number, site);
  }
}
