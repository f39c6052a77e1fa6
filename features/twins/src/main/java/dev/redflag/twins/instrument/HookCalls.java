package dev.redflag.twins.instrument;

import dev.redflag.runtime.mode.twins.TwinSites;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Emits the calls of {@code TwinHook} in one method, and numbers their sites. */
final class HookCalls {
  private static final String HOOK = "java/redflag/TwinHook";

  private final MethodNode out = new MethodNode();
  private int nextSite;

  HookCalls(String method) {
    this.nextSite = (method.hashCode() * 0x9E3779B9) >>> 12;
  }

  /** Returns the instructions that were emitted since the last call. */
  AbstractInsnNode[] take() {
    AbstractInsnNode[] emitted = out.instructions.toArray();
    out.instructions.clear();
    return emitted;
  }

  /** Calls a hook that takes only its site. */
  void atSite(String hook) {
    pushSite();
    call(hook, "(I)V");
  }

  /** Reports the receiver of the method. */
  void use() {
    out.visitVarInsn(Opcodes.ALOAD, 0);
    pushSite();
    call("use", "(Ljava/lang/Object;I)V");
  }

  /** Passes the top of the stack to a hook, and leaves it there. */
  void reportTop(String hook) {
    out.visitInsn(Opcodes.DUP);
    call(hook, "(Ljava/lang/Object;)V");
  }

  /** Reports the mock on top of the stack, with the settings in a local variable. */
  void mock(int settings) {
    out.visitInsn(Opcodes.DUP);
    out.visitVarInsn(Opcodes.ALOAD, settings);
    call("mock", "(Ljava/lang/Object;Ljava/lang/Object;)V");
  }

  /** Passes a local variable to a hook. */
  void reportLocal(String hook, int local) {
    out.visitVarInsn(Opcodes.ALOAD, local);
    call(hook, "(Ljava/lang/Object;)V");
  }

  /** Replaces the top of the stack with the instance that both twins use. */
  void obtain(String type, boolean isQuery) {
    pushSite();
    out.visitInsn(isQuery ? Opcodes.ICONST_1 : Opcodes.ICONST_0);
    call("obtain", "(Ljava/lang/Object;IZ)Ljava/lang/Object;");
    out.visitTypeInsn(Opcodes.CHECKCAST, type);
  }

  /** Replaces a local variable with the current twin's own mock or interceptor. */
  void ownMock(int local, String type) {
    out.visitVarInsn(Opcodes.ALOAD, local);
    call("ownMock", "(Ljava/lang/Object;)Ljava/lang/Object;");
    out.visitTypeInsn(Opcodes.CHECKCAST, type);
    out.visitVarInsn(Opcodes.ASTORE, local);
  }

  /** Reports the object on top of the stack, which a class has created for the test. */
  void fixture(String creator) {
    out.visitInsn(Opcodes.DUP);
    out.visitLdcInsn(creator.replace('/', '.'));
    call("fixture", "(Ljava/lang/Object;Ljava/lang/String;)V");
  }

  /** Reports the handler of a mock at the end of its constructor, which takes the settings. */
  void handler() {
    out.visitVarInsn(Opcodes.ALOAD, 0);
    out.visitVarInsn(Opcodes.ALOAD, 1);
    call("handler", "(Ljava/lang/Object;Ljava/lang/Object;)V");
  }

  /** Replaces the receiver with the current twin's own handler. A call is the first argument. */
  void ownHandler(String type, boolean isCall) {
    out.visitVarInsn(Opcodes.ALOAD, 0);
    out.visitInsn(Opcodes.DUP);
    out.visitFieldInsn(
        Opcodes.GETFIELD, type, "mockSettings", "Lorg/mockito/mock/MockCreationSettings;");
    if (isCall) {
      out.visitVarInsn(Opcodes.ALOAD, 1);
    } else {
      out.visitInsn(Opcodes.ACONST_NULL);
    }
    call(
        "ownHandler", "(Ljava/lang/Object;Ljava/lang/Object;Ljava/lang/Object;)Ljava/lang/Object;");
    out.visitTypeInsn(Opcodes.CHECKCAST, type);
    out.visitVarInsn(Opcodes.ASTORE, 0);
  }

  private void pushSite() {
    out.visitLdcInsn(nextSite++ & (TwinSites.COUNT - 1));
  }

  private void call(String hook, String descriptor) {
    out.visitMethodInsn(Opcodes.INVOKESTATIC, HOOK, hook, descriptor, false);
  }
}
