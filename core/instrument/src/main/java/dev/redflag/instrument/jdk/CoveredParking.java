package dev.redflag.instrument.jdk;

import java.util.Set;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Weaves a hook before each call by which a class with rules parks or unparks a thread, so that the
 * hook of {@link WaitPoints} need not find that class on the stack.
 */
final class CoveredParking extends ClassVisitor {
  /** Parks for a class with rules, and has none itself. */
  static final String CONDITION_NODE =
      "java/util/concurrent/locks/AbstractQueuedSynchronizer$ConditionNode";

  private boolean woven;

  /** The methods that may make such a call, by name and descriptor. */
  private final Set<String> callers;

  CoveredParking(ClassVisitor next, Set<String> callers) {
    super(Opcodes.ASM9, next);
    this.callers = callers;
  }

  /** Finds the methods that may park or unpark a thread. */
  static final class Search extends CallSearch {
    @Override
    boolean matches(String owner, String name) {
      return owner.equals(WaitPoints.PARKING) && WaitPoints.parks(name);
    }
  }

  boolean isWoven() {
    return woven;
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String name, String descriptor, String signature, String[] exceptions) {
    MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
    if (!callers.contains(name + descriptor)) {
      return next;
    }
    return new MethodVisitor(Opcodes.ASM9, next) {
      @Override
      public void visitMethodInsn(
          int opcode, String owner, String called, String type, boolean isInterface) {
        if (owner.equals(WaitPoints.PARKING) && WaitPoints.parks(called)) {
          HookCalls.hook(mv, "coveredWait", "()V");
          woven = true;
        }
        super.visitMethodInsn(opcode, owner, called, type, isInterface);
      }
    };
  }
}
