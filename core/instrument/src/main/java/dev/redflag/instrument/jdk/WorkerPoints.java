package dev.redflag.instrument.jdk;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Weaves the hooks that show when a pool's worker is idle, and when a thread is woken. If a JDK
 * lacks the methods that wait for a task, its workers never count as idle.
 */
@NullMarked
final class WorkerPoints extends ClassVisitor {
  private static final String EXECUTOR = "java/util/concurrent/ThreadPoolExecutor";
  private static final String FORK_JOIN = "java/util/concurrent/ForkJoinPool";
  private static final String THREAD = "java/lang/Thread";
  private static final String UNSAFE = "jdk/internal/misc/Unsafe";
  private static final String OF_OBJECT = "(Ljava/lang/Object;)V";

  private final String className;

  private WorkerPoints(ClassVisitor next, String className) {
    super(Opcodes.ASM9, next);
    this.className = className;
  }

  /** Returns a visitor that adds the hooks, or the given one if the class needs none. */
  static ClassVisitor around(ClassVisitor next, String className) {
    return switch (className) {
      case EXECUTOR, FORK_JOIN, THREAD, WaitPoints.PARKING -> new WorkerPoints(next, className);
      default -> next;
    };
  }

  @Override
  public MethodVisitor visitMethod(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
    boolean interrupts = className.equals(THREAD) && name.equals("interrupt");
    boolean awaitsTask =
        (access & Opcodes.ACC_STATIC) == 0 && (name.equals("getTask") || name.equals("awaitWork"));
    if (className.equals(THREAD) && !interrupts) {
      return next;
    }
    return new MethodVisitor(Opcodes.ASM9, next) {
      @Override
      public void visitCode() {
        super.visitCode();
        if (interrupts || (awaitsTask && className.equals(FORK_JOIN))) {
          mv.visitVarInsn(Opcodes.ALOAD, 0);
          HookCalls.hook(mv, interrupts ? "waking" : "awaitingTask", OF_OBJECT);
        }
      }

      @Override
      public void visitFieldInsn(int opcode, String owner, String field, String type) {
        super.visitFieldInsn(opcode, owner, field, type);
        if (awaitsTask && opcode == Opcodes.GETFIELD && field.equals("workQueue")) {
          mv.visitInsn(Opcodes.DUP); // queue queue
          HookCalls.hook(mv, "awaitingTask", OF_OBJECT);
        }
      }

      @Override
      public void visitInsn(int opcode) {
        if (awaitsTask && opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
          mv.visitInsn(Opcodes.ACONST_NULL);
          HookCalls.hook(mv, "awaitingTask", OF_OBJECT);
        }
        super.visitInsn(opcode);
      }

      @Override
      public void visitMethodInsn(
          int opcode, String owner, String called, String type, boolean isInterface) {
        boolean parks = owner.equals(UNSAFE) && called.equals("park");
        if (parks) {
          mv.visitInsn(Opcodes.DUP2); // unsafe absolute time time
          HookCalls.hook(mv, "parking", "(J)V");
        } else if (owner.equals(UNSAFE) && called.equals("unpark")) {
          mv.visitInsn(Opcodes.DUP); // unsafe thread thread
          HookCalls.hook(mv, "waking", OF_OBJECT);
        }
        super.visitMethodInsn(opcode, owner, called, type, isInterface);
        if (parks) {
          HookCalls.hook(mv, "parked", "()V");
        }
      }
    };
  }
}
