package dev.redflag.twins.instrument;

import dev.redflag.instrument.pipeline.MethodCode;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;

/**
 * Reports the singletons of containers and the mocks of Mockito, and routes each twin to its own
 * mocks.
 */
final class LibraryHooks {
  private static final String SPRING =
      "org/springframework/beans/factory/support/DefaultSingletonBeanRegistry";
  private static final String GUICE = "com/google/inject/internal/SingletonScope$1";
  private static final String MOCKS = "org/mockito/internal/util/MockUtil";
  private static final String HANDLER = "org/mockito/internal/handler/MockHandlerImpl";
  private static final String CORE = "org/mockito/internal/MockitoCore";
  private static final String INTERCEPTOR =
      "org/mockito/internal/creation/bytebuddy/MockMethodInterceptor";

  private static final String MOVED_INTERCEPTOR =
      "org/mockito/internal/creation/bytebuddy/access/MockMethodInterceptor";

  private final HookCalls hooks;
  private final String className;
  private final String method;
  private final int firstParameter;

  LibraryHooks(HookCalls hooks, String className, int access, String name) {

    this.hooks = hooks;
    this.firstParameter = (access & Opcodes.ACC_STATIC) == 0 ? 1 : 0;
    this.className = className;
    this.method = (className.equals(MOVED_INTERCEPTOR) ? INTERCEPTOR : className) + '.' + name;
  }

  static boolean concerns(String className) {
    return switch (className) {
      case SPRING, GUICE, MOCKS, CORE, HANDLER, INTERCEPTOR, MOVED_INTERCEPTOR -> true;
      default -> false;
    };
  }

  void weave(MethodCode code) {
    emitEntry();
    code.atEntry(hooks.take());
    for (AbstractInsnNode insn : code.original) {
      if (insn.getOpcode() == Opcodes.ARETURN || insn.getOpcode() == Opcodes.RETURN) {
        emitExit();
        code.before(insn, hooks.take());
      }
    }
  }

  private void emitEntry() {
    if (method.equals(SPRING + ".addSingleton")) {
      hooks.reportLocal("singleton", 2);
    } else if (method.equals(INTERCEPTOR + ".doIntercept")) {
      hooks.ownMock(0, className);
      hooks.ownMock(1, "java/lang/Object");
    } else if (method.equals(CORE + ".verify") || method.equals(MOCKS + ".getMockHandler")) {
      hooks.ownMock(firstParameter, "java/lang/Object");
    } else if (className.equals(HANDLER) && firstParameter == 1 && !method.endsWith("<init>")) {
      hooks.ownHandler(HANDLER, method.endsWith(".handle"));
    }
  }

  private void emitExit() {
    switch (method) {
      case GUICE + ".get" -> hooks.reportTop("singleton");
      case MOCKS + ".createMock" -> hooks.mock(firstParameter);
      case INTERCEPTOR + ".<init>" -> hooks.reportLocal("interceptor", 0);
      case HANDLER + ".<init>" -> hooks.handler();
      default -> {}
    }
  }
}
