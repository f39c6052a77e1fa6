package dev.redflag.explore.instrument;

import static dev.redflag.explore.instrument.ExploreHooks.OBJECT;
import static dev.redflag.explore.instrument.ExploreHooks.call;

import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.runtime.thread.Prefixes;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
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
          "sun/nio/ch/",
          "java/nio/channels/",
          "sun/net/www/http/",
          "sun/net/www/protocol/http/HttpURLConnection",
          "java/lang/ref/ReferenceQueue",
          "com/sun/tools/javac/launcher/");

  private static final Set<String> CLASSES =
      Set.of(
          "java/lang/Thread",
          "java/lang/ThreadGroup",
          "java/lang/Runtime",
          "java/lang/StringBuffer",
          "java/util/Random",
          "java/util/Date",
          "java/util/Calendar",
          "java/util/GregorianCalendar",
          "sun/util/locale/provider/CalendarProviderImpl",
          "java/net/Socket",
          "java/net/ServerSocket",
          "sun/misc/Unsafe",
          "sun/launcher/LauncherHelper");

  /** Classes that derive random numbers from the id of the current thread. */
  private static final Prefixes USING_THREAD_IDS =
      Prefixes.of(
          "java/util/concurrent/ThreadLocalRandom",
          "java/util/concurrent/ForkJoinPool",
          "java/util/concurrent/Exchanger");

  /** The classes that get a hook in particular methods, and no others. */
  private static final Set<String> SINGLE_HOOKS =
      Set.of(
          "java/lang/System",
          "java/lang/Throwable",
          "java/lang/ClassLoader",
          "java/lang/invoke/MethodHandleNatives",
          "sun/instrument/TransformerManager");

  /** The packages in which any class that reads a clock gets the virtual one. */
  private static final Prefixes MAY_READ_CLOCKS =
      Prefixes.of(
          "java/util/",
          "java/text/",
          "java/time/",
          "java/sql/",
          "java/net/",
          "java/security/",
          "javax/",
          "sun/util/",
          "sun/net/",
          "sun/security/ssl/",
          "sun/security/provider/certpath/",
          "com/sun/net/");

  private static final Prefixes COLLECTIONS =
      Prefixes.of(
          "java/util/concurrent/ConcurrentLinked",
          "java/util/concurrent/ConcurrentSkipList",
          "java/util/concurrent/LinkedTransferQueue");

  /**
   * Closing an executor waits one day at a time, without end. It gets one wait without a deadline
   * instead, because the loop would disguise a hang as work.
   */
  private static final Set<String> DAILY_WAITS =
      Set.of(
          "java/util/concurrent/ExecutorService.close",
          "java/util/concurrent/ThreadPerTaskExecutor.awaitTermination");

  private JdkEvents() {}

  static boolean concerns(String name) {
    return controlsWaits(name) || SINGLE_HOOKS.contains(name) || HashOrders.concernsJdk(name);
  }

  static boolean readsClock(String name, byte[] bytes) {
    if (!MAY_READ_CLOCKS.match(name)
        || name.startsWith("java/util/zip/")
        || name.startsWith("java/util/concurrent/")) {
      return false;
    }
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    return text.contains("currentTimeMillis") || text.contains("nanoTime");
  }

  /** Returns true if the scheduler sees the monitors, waits and clocks of a class. */
  static boolean controlsWaits(String name) {
    // Class loading itself loads the map's nested classes, so their pass could be circular.
    return CLASSES.contains(name)
        || (PREFIXES.match(name) && !name.startsWith("java/util/concurrent/ConcurrentHashMap$"));
  }

  static void weave(MethodCode code, Sites sites) {
    String method = code.owner.name + '.' + code.method.name;
    weaveEntry(code, method);
    for (int i = 0; COLLECTIONS.match(method) && i < code.original.length; i++) {
      if (sites.isBackwardJump(i)) {
        code.before(code.original[i], call("element", "()V"));
      }
    }
    for (AbstractInsnNode insn : code.original) {
      if (Instructions.isReturn(insn.getOpcode())) {
        weaveReturn(code, method, insn);
      } else if (insn instanceof MethodInsnNode called) {
        weaveCall(code, method, called);
      } else if (DAILY_WAITS.contains(method)
          && insn instanceof FieldInsnNode unit
          && unit.name.equals("DAYS")
          && insn.getPrevious().getOpcode() == Opcodes.LCONST_1) {
        code.before(insn, new InsnNode(Opcodes.POP2), new LdcInsnNode(Long.MAX_VALUE));
      } else if (method.equals("java/util/concurrent/ThreadPoolExecutor.getTask")
          && insn instanceof FieldInsnNode field
          && field.name.equals("workQueue")) {
        code.after(insn, new InsnNode(Opcodes.DUP), call("awaitingTask", "(" + OBJECT + ")V"));
      }
    }
  }

  private static void weaveEntry(MethodCode code, String method) {
    switch (method) {
      case "java/lang/Thread.exit" -> code.atEntry(call("ending", "()V"));
      case "java/util/concurrent/ConcurrentHashMap.tabAt" ->
          code.atEntry(
              new VarInsnNode(Opcodes.ALOAD, 0),
              new VarInsnNode(Opcodes.ILOAD, 1),
              call("bin", "([" + OBJECT + "I)V"));
      case "java/util/concurrent/ConcurrentHashMap.transfer" ->
          code.atEntry(self(), call("growing", "(" + OBJECT + ")V"));
      case "java/lang/Throwable.fillInStackTrace" ->
          code.atEntry(self(), call("created", "(" + THROWABLE + ")V"));
      case "java/lang/ClassLoader.loadClass",
          "java/lang/invoke/MethodHandleNatives.linkCallSite",
          "java/lang/invoke/MethodHandleNatives.linkMethod",
          "java/lang/invoke/MethodHandleNatives.linkDynamicConstant",
          "sun/instrument/TransformerManager.transform" ->
          MonitorEvents.pin(code);
      case "java/lang/Thread.interrupt" ->
          code.atEntry(self(), call("interrupting", "(" + THREAD + ")V"));
      case "java/lang/ThreadGroup.uncaughtException" ->
          code.atEntry(new VarInsnNode(Opcodes.ALOAD, 2), call("uncaught", "(" + THROWABLE + ")V"));
      case "java/lang/Runtime.halt" ->
          code.atEntry(new VarInsnNode(Opcodes.ILOAD, 1), call("exiting", "(I)V"));
      case "java/util/concurrent/ForkJoinPool$WorkQueue.topLevelExec" ->
          code.atEntry(call("forked", "()V"));
      case "java/util/concurrent/ForkJoinPool.awaitWork" ->
          code.atEntry(
              new InsnNode(Opcodes.ACONST_NULL), call("awaitingTask", "(" + OBJECT + ")V"));
      default -> {}
    }
  }

  private static void weaveReturn(MethodCode code, String method, AbstractInsnNode insn) {
    switch (method) {
      case "java/lang/Thread.exit" -> code.before(insn, call("ended", "()V"));
      case "java/util/concurrent/ForkJoinTask.fork",
          "java/util/concurrent/ForkJoinPool.externalSubmit",
          "java/util/concurrent/ForkJoinPool.poolSubmit" ->
          code.before(insn, call("forked", "()V"));
      case "java/lang/System.gc" -> code.before(insn, call("collected", "()V"));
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
      case "java/lang/ProcessImpl.forkAndExec", "java/lang/ProcessImpl.create" ->
          code.before(called, call("spawning", "()V"));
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
