package dev.redflag.explore.instrument;

import dev.redflag.runtime.thread.Prefixes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Turns method references such as {@code latch::countDown} into lambdas. The JVM makes the call of
 * a method reference in a hidden class, which cannot get a scheduling point.
 */
final class MethodReferences {
  private static final Prefixes OWNERS = Prefixes.of("java/util/concurrent/", "java/lang/Thread");
  private static final Prefixes COLLECTIONS = Prefixes.of("java/util/", "java/lang/StringBuffer");
  private static final Prefixes LOGGERS =
      Prefixes.of(
          "java/util/logging/Logger",
          "java/lang/System$Logger",
          "org/slf4j/Logger",
          "org/apache/logging/log4j/Logger",
          "org/apache/commons/logging/Log");
  private static final String SINCE_VERSION_2 = "$ref$";
  private static final Set<String> MONITOR_METHODS = Set.of("wait", "notify", "notifyAll");
  private static final int LAMBDA =
      Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;

  private MethodReferences() {}

  /**
   * Expands the references to methods that may synchronize, unless they are serializable.
   *
   * @param project whether references to the methods of collections are expanded too
   * @param weakMemory whether those to other JDK methods are, which the memory model must see
   */
  static void expand(ClassNode owner, boolean project, boolean weakMemory) {
    boolean inInterface = (owner.access & Opcodes.ACC_INTERFACE) != 0;
    List<MethodNode> lambdas = new ArrayList<>();
    int[] numbers = new int[3]; // Schedule files of version 1 contain the first kind's names.
    for (MethodNode method : owner.methods) {
      int line = 0;
      for (AbstractInsnNode insn : method.instructions) {
        if (insn instanceof LineNumberNode number) {
          line = number.line;
        } else if (insn instanceof InvokeDynamicInsnNode dynamic
            && dynamic.bsm.getName().equals("metafactory")
            && dynamic.bsmArgs.length > 1
            && dynamic.bsmArgs[1] instanceof Handle target
            && (synchronizes(target)
                || (project && mayUseSharedObject(target))
                || (weakMemory && callsJdkObject(target)))) {
          String name =
              synchronizes(target)
                  ? target.getName() + "$r" + numbers[0]++
                  : method.name.replace("<", "").replace(">", "").replace("lambda$", "")
                      + SINCE_VERSION_2
                      + (mayUseSharedObject(target) ? "" + numbers[1]++ : "m" + numbers[2]++);
          if (isLogger(target.getOwner())) {
            continue; // It keeps its number, because schedule files name the later lambdas.
          }
          MethodNode lambda = lambda("lambda$" + name, dynamic);
          writeCall(lambda, target, line);
          lambdas.add(lambda);
          dynamic.bsmArgs[1] =
              new Handle(Opcodes.H_INVOKESTATIC, owner.name, lambda.name, lambda.desc, inInterface);
        }
      }
    }
    owner.methods.addAll(lambdas);
  }

  /** Returns true for a generated method whose points schedule files of version 1 do not know. */
  static boolean isSinceVersion2(MethodNode method) {
    return method.name.contains(SINCE_VERSION_2);
  }

  /** A logger looks up its caller, and would find the generated method. */
  private static boolean isLogger(String owner) {
    return LOGGERS.match(owner);
  }

  /** The call of any interface method may reach a JDK collection or a library. */
  private static boolean mayUseSharedObject(Handle target) {
    return target.getTag() == Opcodes.H_INVOKEINTERFACE
        || (target.getTag() == Opcodes.H_INVOKEVIRTUAL && COLLECTIONS.match(target.getOwner()));
  }

  private static boolean callsJdkObject(Handle target) {
    return target.getTag() == Opcodes.H_INVOKEVIRTUAL
        && target.getOwner().startsWith("java/")
        && !target.getOwner().startsWith("java/lang/invoke/");
  }

  private static boolean synchronizes(Handle target) {
    return (target.getTag() == Opcodes.H_INVOKEVIRTUAL
            || target.getTag() == Opcodes.H_INVOKEINTERFACE)
        && (OWNERS.match(target.getOwner())
            || (target.getOwner().equals("java/lang/Object")
                && MONITOR_METHODS.contains(target.getName())));
  }

  /** A bound receiver must have exactly the type with which it is captured. */
  private static MethodNode lambda(String name, InvokeDynamicInsnNode dynamic) {
    Handle target = (Handle) dynamic.bsmArgs[1];
    Type[] captured = Type.getArgumentTypes(dynamic.desc);
    Type receiver = captured.length > 0 ? captured[0] : Type.getObjectType(target.getOwner());
    String descriptor = "(" + receiver.getDescriptor() + target.getDesc().substring(1);
    if (Type.getReturnType(((Type) dynamic.bsmArgs[0]).getDescriptor()).getSize() == 0) {
      descriptor = descriptor.substring(0, descriptor.indexOf(')')) + ")V";
    }
    return new MethodNode(LAMBDA, name, descriptor, null, null);
  }

  private static void writeCall(MethodNode lambda, Handle target, int line) {
    if (line > 0) {
      Label start = new Label();
      lambda.visitLabel(start);
      lambda.visitLineNumber(line, start);
    }
    int local = 0;
    for (Type parameter : Type.getArgumentTypes(lambda.desc)) {
      lambda.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), local);
      local += parameter.getSize();
    }
    lambda.visitMethodInsn(
        target.isInterface() ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL,
        target.getOwner(),
        target.getName(),
        target.getDesc(),
        target.isInterface());
    Type result = Type.getReturnType(lambda.desc);
    int discarded = Type.getReturnType(target.getDesc()).getSize() - result.getSize();
    if (discarded > 0) {
      lambda.visitInsn(discarded == 2 ? Opcodes.POP2 : Opcodes.POP);
    }
    lambda.visitInsn(result.getOpcode(Opcodes.IRETURN));
    lambda.visitMaxs(Math.max(2, local), local);
  }
}
