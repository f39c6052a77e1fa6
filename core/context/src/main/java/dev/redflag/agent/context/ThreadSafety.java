package dev.redflag.agent.context;

import dev.redflag.happensbefore.JdkFact;
import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.config.AnnotatedCode;
import dev.redflag.instrument.roles.RoleFact;
import java.util.List;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** What the class file of a library's class shows about the use of an instance by threads. */
enum ThreadSafety {
  /** The class is annotated as not thread-safe. */
  DECLARED_UNSAFE,
  /** The class is annotated as thread-safe or immutable, or its instances synchronize. */
  INTENDED,
  /** Nothing in the class suggests that it was written for several threads. */
  NO_SIGN;

  private static final String ATOMICS = "java/util/concurrent/atomic/";

  static ThreadSafety of(ClassNode code) {
    List<String> annotations =
        RecordedMethod.annotationsOf(code.visibleAnnotations, code.invisibleAnnotations).stream()
            .map(mark -> AnnotatedCode.simpleName(mark.desc))
            .toList();
    if (annotations.contains("NotThreadSafe")) {
      return DECLARED_UNSAFE;
    }
    boolean intended =
        annotations.stream().anyMatch(RoleFact.THREAD_SAFE::lists)
            || annotations.stream().anyMatch(RoleFact.SINGLETON::lists)
            || code.fields.stream()
                .anyMatch(field -> (field.access & Opcodes.ACC_STATIC) == 0 && synchronizes(field))
            || code.methods.stream()
                .anyMatch(method -> mayGuardInstance(method) && synchronizes(method));
    return intended ? INTENDED : NO_SIGN;
  }

  /**
   * The body of a lambda is static even if an instance method declares it. A constructor counts if
   * it creates something that synchronizes, but not if it only draws a number from a counter.
   */
  private static boolean mayGuardInstance(MethodNode method) {
    if ((method.access & Opcodes.ACC_STATIC) != 0) {
      return (method.access & Opcodes.ACC_SYNTHETIC) != 0;
    }
    return !method.name.equals("<init>")
        || Stream.of(method.instructions.toArray())
            .anyMatch(
                insn ->
                    insn instanceof MethodInsnNode call
                        && synchronizes(call)
                        && (call.name.equals("<init>") || !call.owner.startsWith(ATOMICS)));
  }

  private static boolean synchronizes(FieldNode field) {
    return (field.access & Opcodes.ACC_VOLATILE) != 0
        || (field.desc.startsWith("L")
            && synchronizes(field.desc.substring(1, field.desc.length() - 1)));
  }

  private static boolean synchronizes(MethodNode method) {
    if ((method.access & Opcodes.ACC_SYNCHRONIZED) != 0) {
      return true;
    }
    for (AbstractInsnNode instruction : method.instructions) {
      if (instruction.getOpcode() == Opcodes.MONITORENTER
          || (instruction instanceof MethodInsnNode call && synchronizes(call))) {
        return true;
      }
    }
    return false;
  }

  /** A serializer reads the atomic values that it is given, without being thread-safe itself. */
  private static boolean synchronizes(MethodInsnNode call) {
    boolean readsAtomic = call.owner.startsWith(ATOMICS) && call.name.equals("get");
    return !readsAtomic && synchronizes(call.owner);
  }

  private static boolean synchronizes(String type) {
    return JdkFact.SUGGESTS_THREADS.holdsFor(type)
        || (type.startsWith("java/util/concurrent/")
            && !JdkFact.SUGGESTS_NO_THREADS.holdsFor(type));
  }
}
