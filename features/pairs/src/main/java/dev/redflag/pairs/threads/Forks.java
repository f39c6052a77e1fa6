package dev.redflag.pairs.threads;

import dev.redflag.pairs.code.MethodCode;
import dev.redflag.pairs.flow.CallTargets;
import dev.redflag.pairs.flow.TypeFlow;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;

/** Decides which calls and methods may start a thread. */
@NullMarked
final class Forks {
  private static final Set<String> PLAIN_BOOTSTRAPS =
      Set.of(
          "java/lang/invoke/LambdaMetafactory",
          "java/lang/invoke/StringConcatFactory",
          "java/lang/runtime/ObjectMethods",
          "java/lang/runtime/SwitchBootstraps");

  private final TypeFlow flow;
  private final boolean callbacksFork;
  private final Set<MethodCode> forking;

  /** {@code callbacks} are the methods that the JDK or another thread may run. */
  Forks(TypeFlow flow, CallGraph graph, Set<MethodCode> callbacks) {
    this.flow = flow;
    Set<MethodCode> direct = findForking(graph, false);
    callbacksFork =
        callbacks.stream().anyMatch(direct::contains)
            || flow.methods().stream().anyMatch(this::refersToFork);
    forking = callbacksFork ? findForking(graph, true) : direct;
  }

  private Set<MethodCode> findForking(CallGraph graph, boolean byCallbacks) {
    return graph.callersOf(
        flow.methods().stream()
            .filter(
                method ->
                    method.calls().stream().anyMatch(call -> inCall(call, byCallbacks))
                        || method.dynamics().stream()
                            .anyMatch(site -> byCallbacks || !isPlain(site.bootstrap())))
            .toList());
  }

  /** Whether a method has a method reference such as {@code Thread::start}. */
  private boolean refersToFork(MethodCode method) {
    return method.dynamics().stream()
        .flatMap(site -> site.arguments().stream())
        .anyMatch(argument -> argument instanceof Handle handle && isFork(handle));
  }

  private boolean isFork(Handle handle) {
    int opcode =
        handle.getTag() == Opcodes.H_INVOKESTATIC ? Opcodes.INVOKESTATIC : Opcodes.INVOKEVIRTUAL;
    return handle.getTag() > Opcodes.H_PUTSTATIC
        && inCall(
            new MethodCode.Call(opcode, handle.getOwner(), handle.getName(), handle.getDesc()),
            false);
  }

  /**
   * Whether code that the JDK calls may fork. Any JDK call may then start a thread, and joining a
   * thread does not end the threads that it has started.
   */
  boolean inCallbacks() {
    return callbacksFork;
  }

  /** Whether a method may start a thread, directly or through its callees. */
  boolean inMethod(MethodCode method) {
    return forking.contains(method);
  }

  /** Whether a call may start a thread other than by running the program's methods directly. */
  boolean inCall(MethodCode.Call call) {
    return inCall(call, callbacksFork);
  }

  private boolean inCall(MethodCode.Call call, boolean byCallbacks) {
    CallTargets targets = flow.targetsOf(call);
    String owner = targets.jdkOwner();
    if (targets.opaque() || owner == null) {
      return targets.opaque();
    }
    boolean callsBack = !(owner.equals("java/lang/Object") && call.name().equals("<init>"));
    return (byCallbacks && callsBack) || ThreadCalls.mayFork(owner, call);
  }

  /** Whether an {@code invokedynamic} instruction may start a thread. */
  boolean inDynamicCall(Handle bootstrap) {
    return callbacksFork || !isPlain(bootstrap);
  }

  private static boolean isPlain(Handle bootstrap) {
    return PLAIN_BOOTSTRAPS.contains(bootstrap.getOwner());
  }
}
