package dev.redflag.instrument.jdk;

import dev.redflag.instrument.classfile.WovenClassWriter;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Weaves a hook before each place where a JDK class without rules waits on a monitor, and at the
 * start of the methods that park and unpark threads: what waits there without a rule is counted.
 */
final class WaitPoints {
  /** The class whose methods park and unpark, which no rule is for. */
  static final String PARKING = "java/util/concurrent/locks/LockSupport";

  private static final String HOOK = "jdkWaits";

  private WaitPoints() {}

  /** Whether a method of {@link #PARKING} parks or unparks a thread. */
  static boolean parks(String method) {
    return method.startsWith("park") || method.equals("unpark");
  }

  /** Weaves a class; null where there is nothing to weave. */
  static byte[] weave(String internalName, byte[] bytes) {
    ClassReader reader = new ClassReader(bytes);
    WovenClassWriter writer = new WovenClassWriter(reader);
    Points points =
        new Points(WorkerPoints.around(writer, internalName), internalName.equals(PARKING));
    reader.accept(points, 0);
    return points.woven ? writer.toByteArray() : null;
  }

  private static final class Points extends ClassVisitor {
    private final boolean parks;
    private boolean woven;

    Points(ClassVisitor next, boolean parks) {
      super(Opcodes.ASM9, next);
      this.parks = parks;
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
      boolean atStart = parks && parks(name);
      return new MethodVisitor(Opcodes.ASM9, next) {
        @Override
        public void visitCode() {
          super.visitCode();
          if (atStart) {
            hook();
          }
        }

        @Override
        public void visitMethodInsn(
            int opcode, String owner, String called, String type, boolean isInterface) {
          boolean waits = isWait(opcode, owner, called, type);
          boolean keepsMonitor = waits && !type.equals("(JI)V");
          if (waits) {
            hook();
          } else if (isNotify(opcode, owner, called)) { //        monitor
            mv.visitInsn(Opcodes.DUP);
            mv.visitInsn(Opcodes.ACONST_NULL); //                 monitor monitor null
            HookCalls.hook(mv, "possibleEdge", "(Ljava/lang/Object;Ljava/lang/String;)V");
          }
          if (keepsMonitor) {
            copyMonitor(type.equals("(J)V"));
          }
          super.visitMethodInsn(opcode, owner, called, type, isInterface);
          if (keepsMonitor) { //                                  monitor
            HookCalls.hook(mv, "jdkWaited", "(Ljava/lang/Object;)V");
          }
        }

        private void copyMonitor(boolean belowTimeout) {
          if (belowTimeout) { //                monitor millis
            mv.visitInsn(Opcodes.DUP2_X1);
            mv.visitInsn(Opcodes.POP2); //      millis monitor
            mv.visitInsn(Opcodes.DUP_X2);
            mv.visitInsn(Opcodes.DUP_X2);
            mv.visitInsn(Opcodes.POP); //       monitor monitor millis
          } else {
            mv.visitInsn(Opcodes.DUP);
          }
        }

        private void hook() {
          HookCalls.hook(mv, HOOK, "()V");
          woven = true;
        }
      };
    }
  }

  private static boolean isWait(int opcode, String owner, String called, String type) {
    return opcode == Opcodes.INVOKEVIRTUAL
        && called.equals("wait")
        && owner.equals("java/lang/Object")
        && (type.equals("()V") || type.equals("(J)V") || type.equals("(JI)V"));
  }

  private static boolean isNotify(int opcode, String owner, String called) {
    return opcode == Opcodes.INVOKEVIRTUAL
        && owner.equals("java/lang/Object")
        && (called.equals("notify") || called.equals("notifyAll"));
  }
}
