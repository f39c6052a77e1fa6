package dev.redflag.explore.instrument;

import static dev.redflag.explore.instrument.ExploreHooks.OBJECT;
import static dev.redflag.explore.instrument.ExploreHooks.STRING;
import static dev.redflag.explore.instrument.MemoryAccesses.hook;

import dev.redflag.explore.runtime.memory.Access;
import dev.redflag.explore.runtime.memory.PlainObjects;
import dev.redflag.happensbefore.JdkFact;
import dev.redflag.instrument.config.UnsafeModes;
import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.runtime.handle.AccessModes;
import dev.redflag.runtime.mode.replay.Operation;
import dev.redflag.runtime.thread.Prefixes;
import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Reports the calls that the memory model must know. All of them go to the JDK, whose code has no
 * hooks. Any such call may have synchronized or accessed a variable, unless it only works on {@link
 * PlainObjects}.
 */
record MemoryCalls(MethodCode code, Sites sites, Declarations declarations) {
  private static final String VAR_HANDLE = "java/lang/invoke/VarHandle";

  private static final Prefixes JDK = Prefixes.of("java/", "javax/", "jdk/", "sun/", "com/sun/");

  void weave(int index, MethodInsnNode call) {
    boolean unsafe = call.owner.endsWith("/misc/Unsafe");
    String owner = unsafe ? call.owner : declarations.jdkOwner(call.owner, call.name, call.desc);
    if (!JDK.match(owner)) {
      return;
    }
    int mode = modeOf(owner, call);
    if (mode != 0) {
      reportAccess(index, call, owner, mode);
    } else if ((unsafe || owner.equals(VAR_HANDLE)) && call.name.endsWith("Fence")) {
      boolean acquires = !call.name.startsWith("release") && !call.name.startsWith("store");
      boolean releases = !call.name.startsWith("acquire") && !call.name.startsWith("load");
      code.before(
          call,
          new LdcInsnNode(acquires ? 1 : 0),
          new LdcInsnNode(releases ? 1 : 0),
          hook("fence", "(ZZ)V"));
      return;
    } else if (call.name.equals("<init>")) {
      reportConstructor(call);
    } else {
      reportResult(call, call.desc);
    }
    if (mode == 0 && !JdkFact.MODELLED_MEMORY_EFFECT.holdsFor(owner + '.' + call.name)) {
      boolean isStatic = call.getOpcode() == Opcodes.INVOKESTATIC;
      boolean constructs = call.name.equals("<init>");
      boolean ofPlainClass =
          PlainObjects.isPlainClass(owner.replace('/', '.'))
              || (constructs && (owner.startsWith("java/lang/") || owner.startsWith("java/util/")));
      reportOperands(
          call, call.desc, !isStatic && !constructs, (isStatic || constructs) && !ofPlainClass);
    } else if (mode != 0 && call.desc.contains("/function/")) {
      code.after(call, hook("unobserved", "()V"));
    }
  }

  /** Reports a lambda, which has final fields, or a call such as a string concatenation. */
  void weaveDynamic(InvokeDynamicInsnNode dynamic) {
    reportResult(dynamic, dynamic.desc);
    if (!dynamic.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")) {
      reportOperands(dynamic, dynamic.desc, false, false);
    }
  }

  /** Reports an unobserved call both before and after it, because it may call back or block. */
  private void reportOperands(
      AbstractInsnNode call, String descriptor, boolean hasReceiver, boolean always) {
    Type[] arguments = Type.getArgumentTypes(descriptor);
    InsnList test = MethodCode.list(new InsnNode(always ? Opcodes.ICONST_1 : Opcodes.ICONST_0));
    if (hasReceiver) {
      test.insert(new InsnNode(Opcodes.DUP));
      test.add(hook("operand", "(" + OBJECT + "Z)Z"));
    }
    int local = code.firstOperand();
    for (Type argument : arguments) {
      if (argument.getSort() >= Type.ARRAY) {
        test.add(
            MethodCode.list(
                new VarInsnNode(Opcodes.ALOAD, local),
                new InsnNode(Opcodes.SWAP),
                hook("operand", "(" + OBJECT + "Z)Z")));
      }
      local += argument.getSize();
    }
    if (always || test.size() > 1) {
      test.add(
          MethodCode.list(
              new InsnNode(Opcodes.DUP),
              new VarInsnNode(Opcodes.ISTORE, code.scratch),
              hook("unobservedIf", "(Z)V")));
      code.below(call, arguments, test.toArray());
      code.after(call, new VarInsnNode(Opcodes.ILOAD, code.scratch), hook("unobservedIf", "(Z)V"));
    }
  }

  /** Returns the {@link Access#mode} of a call, or 0 if it accesses no single variable. */
  private static int modeOf(String owner, MethodInsnNode call) {
    if (call.getOpcode() == Opcodes.INVOKESTATIC) {
      return 0;
    }
    String name =
        JdkFact.ATOMIC_VARIABLE.holdsFor(owner) ? asVarHandleMethod(call.name) : call.name;
    int mode = 0;
    if (owner.equals(VAR_HANDLE) || JdkFact.ATOMIC_VARIABLE.holdsFor(owner)) {
      mode = AccessModes.of(name);
    } else if (owner.endsWith("/misc/Unsafe") && call.desc.startsWith("(" + OBJECT + "J")) {
      mode = UnsafeModes.of(name);
    }
    int both = AccessModes.ACQUIRE | AccessModes.RELEASE;
    return (mode != 0 && (name.endsWith("Volatile") || (mode & both) == both))
        ? (mode | Access.VOLATILE)
        : mode;
  }

  /**
   * Returns the method of {@code VarHandle} that has the effects of a method of an atomic class.
   */
  private static String asVarHandleMethod(String name) {
    return switch (name) {
      case "get", "intValue", "longValue", "floatValue", "doubleValue" -> "getVolatile";
      case "set" -> "setVolatile";
      case "lazySet" -> "setRelease";
      case "getPlain" -> "get";
      case "setPlain" -> "set";
      default -> name.endsWith("AndGet") ? "getAndAdd" : name;
    };
  }

  private void reportAccess(int index, MethodInsnNode call, String owner, int mode) {
    Type[] arguments = Type.getArgumentTypes(call.desc);
    // A value in the place of a coordinate does no harm: the receiver decides which ones count.
    boolean hasTarget = arguments.length > 0 && arguments[0].getSort() >= Type.ARRAY;
    int position = hasTarget ? 1 : 0;
    int sort = position < arguments.length ? arguments[position].getSort() : Type.VOID;
    List<AbstractInsnNode> report = new ArrayList<>(List.of(new InsnNode(Opcodes.DUP)));
    report.add(
        hasTarget
            ? new VarInsnNode(Opcodes.ALOAD, code.firstOperand())
            : new InsnNode(Opcodes.ACONST_NULL));
    if (sort == Type.LONG) {
      report.add(new VarInsnNode(Opcodes.LLOAD, code.firstOperand() + position));
    } else if (sort >= Type.CHAR && sort <= Type.INT) {
      report.add(new VarInsnNode(Opcodes.ILOAD, code.firstOperand() + position));
      report.add(new InsnNode(Opcodes.I2L));
    } else {
      report.add(new LdcInsnNode(-1L));
    }
    report.add(new LdcInsnNode(mode));
    report.add(sites.point(index, Operation.CALL, ExploreHooks.subjectOf(owner, call.name)));
    report.add(hook("call", "(" + OBJECT + OBJECT + "JI" + STRING + ")V"));
    code.below(call, arguments, report.toArray(new AbstractInsnNode[0]));
    code.after(call, hook("accessed", "()V"));
  }

  private void reportConstructor(MethodInsnNode call) {
    Type[] arguments = Type.getArgumentTypes(call.desc);
    for (Type argument : arguments) {
      if (mayHoldVariables(argument)) {
        code.below(call, arguments, new InsnNode(Opcodes.DUP));
        code.after(call, hook("constructed", "(" + OBJECT + ")V"));
        return;
      }
    }
  }

  /** Reports the result of a call, which may be a new object with final fields. */
  private void reportResult(AbstractInsnNode call, String descriptor) {
    if (mayHoldVariables(Type.getReturnType(descriptor))) {
      code.after(call, new InsnNode(Opcodes.DUP), hook("constructed", "(" + OBJECT + ")V"));
    }
  }

  static boolean mayHoldVariables(Type type) {
    return type.getSort() >= Type.ARRAY && !type.getDescriptor().startsWith("Ljava/lang/String");
  }
}
