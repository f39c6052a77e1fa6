package dev.redflag.instrument.jdk;

import dev.redflag.instrument.config.StateMethods;
import dev.redflag.instrument.weave.calls.state.StateCall;
import dev.redflag.instrument.weave.emit.Arguments;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Weaves the monitors of a JDK class that is documented as synchronized, and what such a class
 * passes on to the object that it wraps: the access comes from inside of the monitor.
 */
final class MonitorPoints extends MethodVisitor {
  private final boolean isStatic;
  private final boolean isSynchronized;
  private final int spare;
  private final String className;
  private final StateMethods states;
  private final Label from = new Label();

  /** What the method does to its arguments, by their numbers; null where nothing. */
  private int[] given;

  private Type[] types = {};

  MonitorPoints(
      MethodVisitor next,
      boolean isStatic,
      boolean isSynchronized,
      int maxLocals,
      String className,
      StateMethods states) {
    super(Opcodes.ASM9, next);
    this.isStatic = isStatic;
    this.isSynchronized = isSynchronized && !isStatic;
    this.spare = maxLocals;
    this.className = className;
    this.states = states;
  }

  /** Names the method: what it is given, it reads under its lock. */
  void given(String name, String descriptor) {
    types = Type.getArgumentTypes(descriptor);
    given = isSynchronized ? states.arguments(className, name, descriptor) : null;
  }

  @Override
  public void visitCode() {
    super.visitCode();
    if (isSynchronized) {
      HookCalls.self(mv, isStatic);
      HookCalls.hook(mv, "jdkMonitorEntered", "(Ljava/lang/Object;)V");
      mv.visitLabel(from);
      for (int i = 0; given != null && i < types.length; i++) {
        int flags = given[i] & StateMethods.FLAGS;
        if (given[i] != 0 && (flags == 0 || flags == StateMethods.LOOKED)) {
          HookCalls.self(mv, false);
          mv.visitVarInsn(Opcodes.ALOAD, HookCalls.local(false, types, i + 1));
          HookCalls.push(mv, given[i] & ~flags); //           self argument number
          HookCalls.hook(mv, "stateLocked", "(Ljava/lang/Object;Ljava/lang/Object;I)V");
        }
      }
    }
  }

  @Override
  public void visitInsn(int opcode) {
    boolean leaves = isSynchronized && opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN;
    if (leaves) {
      exiting();
    }
    if (opcode == Opcodes.MONITORENTER) { //  monitor
      // A virtual thread that waits here may go on elsewhere: the JVM (JDK 24 and newer) then keeps
      // variables, but not what lies on the stack below the monitor.
      mv.visitInsn(Opcodes.DUP); //           monitor monitor
      mv.visitVarInsn(Opcodes.ASTORE, spare); // monitor
      super.visitInsn(opcode); //
      mv.visitVarInsn(Opcodes.ALOAD, spare); // monitor
      HookCalls.hook(mv, "jdkMonitorEntered", "(Ljava/lang/Object;)V");
    } else if (opcode == Opcodes.MONITOREXIT) {
      mv.visitInsn(Opcodes.DUP); //           monitor monitor
      HookCalls.hook(mv, "jdkMonitorExiting", "(Ljava/lang/Object;)V");
      super.visitInsn(opcode);
    } else {
      super.visitInsn(opcode);
    }
  }

  private void exiting() {
    HookCalls.self(mv, isStatic);
    HookCalls.hook(mv, "jdkMonitorExiting", "(Ljava/lang/Object;)V");
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean isInterface) {
    if (name.equals("wait") && descriptor.equals("(J)V")) { //    monitor millis
      HookCalls.hook(mv, "jdkWait", "(Ljava/lang/Object;J)V");
      return;
    }
    if (name.equals("wait") && descriptor.equals("(JI)V")) { //   monitor millis nanos
      HookCalls.hook(mv, "jdkWait", "(Ljava/lang/Object;JI)V");
      return;
    }
    int number = number(opcode, owner, name, descriptor);
    if (number == 0) {
      super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    } else {
      wrapped(new MethodInsnNode(opcode, owner, name, descriptor), number);
    }
  }

  /** The number of the method of what is wrapped that a call is of; 0 where it is of none. */
  private int number(int opcode, String owner, String name, String descriptor) {
    if (opcode == Opcodes.INVOKEINTERFACE) {
      return states.number(owner, name, descriptor);
    }
    boolean text = // no interface of collections declares it
        opcode == Opcodes.INVOKEVIRTUAL
            && owner.equals("java/lang/Object")
            && name.equals("toString")
            && className.startsWith("java/util/Collections$Synchronized");
    return text ? states.number("java/util/Collection", name, descriptor) : 0;
  }

  /** Passes a call on, with the hooks of a call of the program around it. */
  private void wrapped(MethodInsnNode insn, int entry) {
    int receiver = spare + Arguments.sizeOf(insn.desc);
    VarInsnNode site = new VarInsnNode(Opcodes.ILOAD, receiver + 1);
    int number = entry & ~StateMethods.FLAGS;
    StateCall call =
        new StateCall(
            insn, entry, number, site, receiver - 1, receiver, receiver + 2, receiver + 4);
    InsnList code = new InsnList();
    code.add(insn);
    Emitter before = Emitter.before(code, insn); // receiver a b
    Emitter after = Emitter.after(code, insn); // [result]
    Arguments.store(before, call.arguments(), spare);
    before.local(Opcodes.ASTORE, receiver);
    before.add(isStatic ? new InsnNode(Opcodes.ACONST_NULL) : new VarInsnNode(Opcodes.ALOAD, 0));
    if (handsOut(insn.name)) {
      before.local(Opcodes.ALOAD, receiver).push(number); // self receiver number
      before.call(Hooks.STATE_ITERATED);
    } else {
      before.call(Hooks.STATE_SITE).local(Opcodes.ISTORE, site.var);
      int[] numbers = states.arguments(insn.owner, insn.name, insn.desc);
      if (numbers != null) {
        arguments(before, call, numbers, site.var);
        looked(after, call, numbers[0]);
      }
      call.emitBefore(before.local(Opcodes.ALOAD, receiver), null);
    }
    before.local(Opcodes.ALOAD, receiver);
    Arguments.load(before, call.arguments(), receiver); // receiver a b
    if (call.has(StateMethods.AFTER)) {
      call.emitAfter(after);
    }
    code.accept(mv);
  }

  /** What the outcome tells that the call did to its argument. */
  private static void looked(Emitter after, StateCall call, int entry) {
    if ((entry & StateMethods.LOOKED) == 0) {
      return;
    }
    after.op(Opcodes.DUP).local(Opcodes.ISTORE, call.resultLocal()); // result
    after.local(Opcodes.ALOAD, call.receiverLocal()).local(Opcodes.ALOAD, call.argumentLocal());
    after.local(Opcodes.ILOAD, call.resultLocal()).push(entry & ~StateMethods.FLAGS);
    after.local(Opcodes.ILOAD, call.snapshotLocal()); // receiver argument result number site
    after.call(Hooks.STATE_LOOKED);
  }

  /** What the call does to its arguments, under the locks that are held by now. */
  private void arguments(Emitter before, StateCall call, int[] numbers, int site) {
    Type[] arguments = call.arguments();
    before.local(Opcodes.ALOAD, call.receiverLocal());
    before.push(states.numberOfAny(call.insn().name, call.insn().desc));
    before.local(Opcodes.ILOAD, site); // receiver number site
    before.call(Hooks.STATE_ARGUMENTS).local(Opcodes.ISTORE, call.snapshotLocal());
    for (int i = 0; i < arguments.length; i++) {
      int flags = numbers[i] & StateMethods.FLAGS;
      if (numbers[i] != 0 && (flags == 0 || flags == StateMethods.LOOKED)) {
        before.local(Opcodes.ALOAD, Arguments.localOf(i, arguments, call.receiverLocal()));
        before.push(numbers[i] & ~flags);
        before.local(Opcodes.ILOAD, call.snapshotLocal()); // argument number site
        before.call(Hooks.STATE_CALL);
      }
    }
  }

  /** Whether a method hands out what goes through the elements later. */
  private static boolean handsOut(String name) {
    return switch (name) {
      case "iterator", "listIterator", "spliterator", "stream", "parallelStream" -> true;
      default -> false;
    };
  }

  @Override
  public void visitMaxs(int maxStack, int maxLocals) {
    if (isSynchronized) {
      Label handler = new Label();
      mv.visitLabel(handler);
      // The receiver is in its variable throughout: a compiler writes to it in no method.
      mv.visitFrame(
          Opcodes.F_FULL, 1, new Object[] {className}, 1, new Object[] {"java/lang/Throwable"});
      exiting();
      mv.visitInsn(Opcodes.ATHROW);
      mv.visitTryCatchBlock(from, handler, handler, null);
    }
    super.visitMaxs(maxStack, maxLocals);
  }
}
