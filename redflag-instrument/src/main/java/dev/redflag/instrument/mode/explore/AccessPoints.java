package dev.redflag.instrument.mode.explore;

import static dev.redflag.instrument.mode.explore.ExploreHooks.OBJECT;
import static dev.redflag.instrument.mode.explore.ExploreHooks.STRING;

import dev.redflag.instrument.schedule.MethodCode;
import dev.redflag.runtime.mode.explore.model.Operation;
import dev.redflag.runtime.thread.Prefixes;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Inserts the points before the accesses, calls and backward jumps of an application method. */
final class AccessPoints {
  /** In the order of the array opcodes. */
  private static final List<String> ARRAYS =
      List.of("int[]", "long[]", "float[]", "double[]", "Object[]", "byte[]", "char[]", "short[]");

  /** The types whose instances may be shared synchronizers or collections. */
  private static final Prefixes RECEIVERS =
      Prefixes.of(
          "java/util/",
          "java/lang/Iterable",
          "java/lang/AutoCloseable",
          "java/lang/StringBuffer",
          "java/lang/Thread",
          "java/lang/Runtime",
          "java/lang/invoke/VarHandle",
          "java/io/Piped",
          "sun/misc/Unsafe",
          "jdk/internal/misc/Unsafe");

  private static final Prefixes UNSHARED =
      Prefixes.of(
          "java/util/function/",
          "java/util/stream/",
          "java/util/regex/",
          "java/util/logging/",
          "java/util/Optional",
          "java/util/concurrent/TimeUnit",
          "java/util/concurrent/Executors",
          "java/util/concurrent/ThreadLocalRandom",
          "java/lang/ThreadLocal",
          "java/lang/Thread$",
          "java/lang/RuntimeException");

  /** Methods that no other thread can influence or observe. */
  private static final Set<String> LOCAL_METHODS =
      Set.of(
          "<init>",
          "wait",
          "notify",
          "notifyAll",
          "getClass",
          "getName",
          "getId",
          "threadId",
          "setName",
          "setDaemon",
          "setUncaughtExceptionHandler",
          "getContextClassLoader",
          "newUpdater",
          "newCondition",
          "readLock",
          "writeLock");

  private static final Set<String> STATIC_POINTS =
      Set.of(
          "java/lang/System.exit",
          "java/lang/Thread.interrupted",
          "java/lang/Thread.activeCount",
          "java/lang/Thread.enumerate",
          "java/lang/Thread.getAllStackTraces");

  private final MethodCode code;
  private final Declarations declarations;

  AccessPoints(MethodCode code, Declarations declarations) {
    this.code = code;
    this.declarations = declarations;
  }

  void weave() {
    Set<LabelNode> passed = new HashSet<>();
    for (int i = 0; i < code.original.length; i++) {
      AbstractInsnNode insn = code.original[i];
      int opcode = insn.getOpcode();
      if (insn instanceof LabelNode label) {
        passed.add(label);
      } else if (insn instanceof JumpInsnNode jump && passed.contains(jump.label)) {
        insert(i, "loop", Operation.LOOP, "");
      } else if (insn instanceof FieldInsnNode field) {
        weaveField(i, field);
      } else if (insn instanceof MethodInsnNode call) {
        weaveCall(i, call);
      } else if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD) {
        weaveElement(i, Operation.READ, ARRAYS.get(opcode - Opcodes.IALOAD));
      } else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
        weaveElement(i, Operation.WRITE, ARRAYS.get(opcode - Opcodes.IASTORE));
      }
    }
  }

  private boolean isInitializer() {
    return code.method.name.equals("<clinit>");
  }

  /** The detector's pass must still see that such a method only reads fields. */
  private boolean isComparison() {
    return code.method.name.equals("equals") || code.method.name.equals("hashCode");
  }

  private void weaveElement(int index, Operation operation, String type) {
    if (!isInitializer() && !isComparison()) {
      insert(index, "access", operation, type);
    }
  }

  private void weaveField(int index, FieldInsnNode insn) {
    if (isInitializer() || insn.owner.startsWith("java/")) {
      return;
    }
    Declarations.Field field = declarations.field(insn.owner, insn.name, insn.desc);
    int access = field == null ? 0 : field.access();
    boolean isVolatile = (access & Opcodes.ACC_VOLATILE) != 0;
    if (isVolatile || ((access & Opcodes.ACC_FINAL) == 0 && !isComparison())) {
      boolean reads = insn.getOpcode() == Opcodes.GETFIELD || insn.getOpcode() == Opcodes.GETSTATIC;
      insert(
          index,
          isVolatile ? "point" : "access",
          reads ? Operation.READ : Operation.WRITE,
          (field == null ? insn.owner : field.owner()).replace('/', '.') + '.' + insn.name);
    }
  }

  private void weaveCall(int index, MethodInsnNode call) {
    if (LOCAL_METHODS.contains(call.name)) {
      return;
    }
    boolean unsafe = call.owner.endsWith("/misc/Unsafe");
    String owner = unsafe ? call.owner : declarations.jdkOwner(call.owner, call.name, call.desc);
    if (UNSHARED.match(owner)) {
      return;
    }
    String subject = owner.substring(owner.lastIndexOf('/') + 1) + '.' + call.name;
    if (call.getOpcode() == Opcodes.INVOKESTATIC) {
      if (owner.startsWith("java/util/concurrent/")
          || STATIC_POINTS.contains(owner + '.' + call.name)) {
        insert(index, "point", Operation.CALL, subject);
      }
    } else if (RECEIVERS.match(owner)) {
      Type[] arguments = Type.getArgumentTypes(call.desc);
      int pushed = pushesBefore(index, arguments.length);
      code.below(
          code.original[index - pushed],
          Arrays.copyOf(arguments, arguments.length - pushed),
          new InsnNode(Opcodes.DUP),
          ExploreHooks.point(code, index, Operation.CALL, subject),
          ExploreHooks.call("call", "(" + OBJECT + STRING + ")V"));
    }
  }

  private void insert(int index, String hook, Operation operation, String subject) {
    code.before(
        code.original[index - pushesBefore(index, index)],
        ExploreHooks.point(code, index, operation, subject),
        ExploreHooks.call(hook, "(" + STRING + ")V"));
  }

  /**
   * Counts the instructions directly before an index that only push a constant or a local variable.
   * A point goes before them, because the detector's pass recognizes idioms such as coverage probes
   * by adjacent instructions.
   */
  private int pushesBefore(int index, int limit) {
    int count = 0;
    while (count < limit && isPush(code.original[index - count - 1].getOpcode())) {
      count++;
    }
    return count;
  }

  private static boolean isPush(int opcode) {
    return (opcode >= Opcodes.ACONST_NULL && opcode <= Opcodes.SIPUSH)
        || (opcode >= Opcodes.ILOAD && opcode <= Opcodes.ALOAD);
  }
}
