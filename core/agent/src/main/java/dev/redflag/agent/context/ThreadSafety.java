package dev.redflag.agent.context;

import dev.redflag.happensbefore.JdkFact;
import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.config.AnnotatedCode;
import dev.redflag.instrument.roles.RoleFact;
import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** What the class file of a library's class shows about its use by several threads. */
enum ThreadSafety {
  /** The class is annotated as not thread-safe. */
  DECLARED_UNSAFE,
  /** The class is annotated as thread-safe or immutable, or it synchronizes in some way. */
  INTENDED,
  /** Nothing in the class suggests that it was written for several threads. */
  NO_SIGN;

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
            || code.fields.stream().anyMatch(ThreadSafety::synchronizes)
            || code.methods.stream().anyMatch(ThreadSafety::synchronizes);
    return intended ? INTENDED : NO_SIGN;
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
    boolean readsAtomic =
        call.owner.startsWith("java/util/concurrent/atomic/") && call.name.equals("get");
    return !readsAtomic && synchronizes(call.owner);
  }

  private static boolean synchronizes(String type) {
    return JdkFact.SUGGESTS_THREADS.holdsFor(type)
        || (type.startsWith("java/util/concurrent/")
            && !JdkFact.SUGGESTS_NO_THREADS.holdsFor(type));
  }
}
