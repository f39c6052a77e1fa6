package dev.redflag.instrument.mode.explore;

import static dev.redflag.instrument.mode.explore.ExploreHooks.OBJECT;
import static dev.redflag.instrument.mode.explore.ExploreHooks.call;

import dev.redflag.instrument.schedule.MethodCode;
import dev.redflag.runtime.thread.Prefixes;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** The JDK classes that exploration instruments, and the hooks in particular JDK methods. */
final class JdkEvents {
  private static final String THREAD = "Ljava/lang/Thread;";
  private static final String STATE = "Ljava/lang/Thread$State;";
  private static final String THROWABLE = "Ljava/lang/Throwable;";

  /** Classes that block, read a clock, or call the application while they hold a monitor. */
  private static final Prefixes PREFIXES =
      Prefixes.of(
          "java/util/concurrent/",
          "java/util/logging/",
          "java/util/Collections$Synchronized",
          "java/util/Vector",
          "java/util/Stack",
          "java/util/Hashtable",
          "java/util/Timer",
          "java/util/TaskQueue",
          "java/io/Piped",
          "java/io/Print",
          "java/io/Buffered",
          "java/lang/ThreadBuilders",
          "java/lang/Process",
          "java/time/Clock",
          "sun/net/httpserver/",
          "jdk/internal/net/http/",
          "sun/nio/ch/NioSocketImpl",
          "sun/nio/ch/SelChImpl",
          "sun/nio/ch/SocketChannelImpl",
          "sun/nio/ch/ServerSocketChannelImpl",
          "sun/nio/ch/DatagramChannelImpl",
          "com/sun/tools/javac/launcher/");

  private static final Set<String> CLASSES =
      Set.of(
          "java/lang/Thread",
          "java/lang/ThreadGroup",
          "java/lang/Runtime",
          "java/lang/StringBuffer",
          "java/util/Random",
          "java/util/Date",
          "java/util/GregorianCalendar",
          "sun/misc/Unsafe",
          "sun/launcher/LauncherHelper");

  /** Classes that derive random numbers from the id of the current thread. */
  private static final Prefixes USING_THREAD_IDS =
      Prefixes.of(
          "java/util/concurrent/ThreadLocalRandom",
          "java/util/concurrent/ForkJoinPool",
          "java/util/concurrent/Exchanger");

  private JdkEvents() {}

  static boolean concerns(String name) {
    // Class loading itself loads the map's nested classes, so their pass could be circular.
    return CLASSES.contains(name)
        || (PREFIXES.match(name) && !name.startsWith("java/util/concurrent/ConcurrentHashMap$"));
  }

  static void weave(MethodCode code) {
    String method = code.owner.name + '.' + code.method.name;
    weaveEntry(code, method);
    for (AbstractInsnNode insn : code.original) {
      if (ExploreHooks.returns(insn)) {
        weaveReturn(code, method, insn);
      } else if (insn instanceof MethodInsnNode called) {
        weaveCall(code, method, called);
      } else if (method.equals("java/util/concurrent/ThreadPoolExecutor.getTask")
          && insn instanceof FieldInsnNode field
          && field.name.equals("workQueue")) {
        code.after(insn, new InsnNode(Opcodes.DUP), call("awaitingTask", "(" + OBJECT + ")V"));
      }
    }
  }

  private static void weaveEntry(MethodCode code, String method) {
    switch (method) {
      case "java/lang/Thread.exit" -> ExploreHooks.atEntry(code, call("ending", "()V"));
      case "java/lang/Thread.interrupt" ->
          ExploreHooks.atEntry(code, self(), call("interrupting", "(" + THREAD + ")V"));
      case "java/lang/ThreadGroup.uncaughtException" ->
          ExploreHooks.atEntry(
              code, new VarInsnNode(Opcodes.ALOAD, 2), call("uncaught", "(" + THROWABLE + ")V"));
      case "java/lang/Runtime.halt" ->
          ExploreHooks.atEntry(code, new VarInsnNode(Opcodes.ILOAD, 1), call("exiting", "(I)V"));
      case "java/util/concurrent/ForkJoinPool.awaitWork" ->
          ExploreHooks.atEntry(
              code, new InsnNode(Opcodes.ACONST_NULL), call("awaitingTask", "(" + OBJECT + ")V"));
      default -> {}
    }
  }

  private static void weaveReturn(MethodCode code, String method, AbstractInsnNode insn) {
    switch (method) {
      case "java/lang/Thread.exit" -> code.before(insn, call("ended", "()V"));
      case "java/lang/Thread.isInterrupted" ->
          code.before(insn, self(), call("isInterrupted", "(Z" + THREAD + ")Z"));
      case "java/lang/Thread.getState" ->
          code.before(insn, self(), call("stateOf", "(" + STATE + THREAD + ")" + STATE));
      case "java/util/concurrent/ForkJoinPool.awaitWork",
          "java/util/concurrent/ThreadPoolExecutor.getTask" ->
          code.before(insn, call("working", "()V"));
      default -> {}
    }
  }

  private static void weaveCall(MethodCode code, String method, MethodInsnNode called) {
    String owner = code.owner.name;
    switch (called.owner + '.' + called.name) {
      case "java/lang/Thread.start0" ->
          code.before(called, new InsnNode(Opcodes.DUP), call("starting", "(" + THREAD + ")V"));
      case "java/lang/Shutdown.exit" ->
          code.before(called, new InsnNode(Opcodes.DUP), call("exiting", "(I)V"));
      case "java/lang/Thread$UncaughtExceptionHandler.uncaughtException" -> {
        if (method.equals("java/lang/Thread.dispatchUncaughtException")) {
          String descriptor = "(L" + called.owner + ';' + called.desc.substring(1);
          ExploreHooks.redirect(code, called, ExploreHooks.OWNER, "dispatchUncaught", descriptor);
        }
      }
      case "jdk/internal/vm/ContinuationSupport.isSupported" -> {
        if (method.equals("java/lang/ThreadBuilders.newVirtualThread")) {
          code.after(called, call("usesContinuations", "(Z)Z"));
        }
      }
      case "java/lang/Thread.isVirtual" -> {
        if (owner.startsWith("sun/nio/ch/")) {
          code.after(called, call("usesContinuations", "(Z)Z"));
        }
      }
      case "java/lang/Thread.getId", "java/lang/Thread.threadId" -> {
        if (USING_THREAD_IDS.match(owner)) {
          code.after(called, call("threadId", "(J)J"));
        }
      }
      case "java/util/Random.seedUniquifier" -> code.after(called, call("seed", "(J)J"));
      case "java/lang/Class.forName" -> {
        boolean launches =
            method.equals("sun/launcher/LauncherHelper.loadMainClass")
                || (owner.startsWith("com/sun/tools/javac/launcher/")
                    && code.method.name.equals("execute"));
        if (launches && called.desc.startsWith("(Ljava/lang/String;Z")) {
          ExploreHooks.redirect(code, called, ExploreHooks.RUN_OWNER, "loadMain", called.desc);
        }
      }
      default -> {}
    }
  }

  private static AbstractInsnNode self() {
    return new VarInsnNode(Opcodes.ALOAD, 0);
  }
}
