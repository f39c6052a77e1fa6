package dev.redflag.instrument.sharing;

import dev.redflag.instrument.flow.ValueSources;
import dev.redflag.runtime.thread.Prefixes;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/** Finds the fields whose value or contents a class changes after it is configured. */
final class StateChanges {
  private static final Prefixes CONFIGURING =
      Prefixes.of("<", "$", "set", "init", "afterPropertiesSet", "destroy");
  private static final Prefixes MUTATORS =
      Prefixes.of(
          "add", "put", "remove", "clear", "compute", "merge", "offer", "poll", "push", "pop",
          "set", "sort", "replace", "retain");

  /** Nearly every use of these changes them. */
  private static final Prefixes STATEFUL =
      Prefixes.of(
          "java/text/",
          "java/lang/StringBuilder",
          "java/security/MessageDigest",
          "java/security/Signature",
          "javax/crypto/Mac",
          "javax/crypto/Cipher",
          "java/util/regex/Matcher");

  private StateChanges() {}

  static List<String> in(ClassReader file) {
    ClassNode type = new ClassNode();
    file.accept(type, ClassReader.SKIP_FRAMES | ClassReader.SKIP_DEBUG);
    Set<String> changed = new TreeSet<>();
    for (MethodNode method : type.methods) {
      if ((type.access & Opcodes.ACC_INTERFACE) == 0
          && method.instructions.size() > 0
          && !configures(method)) {
        addChanges(type.name, method, changed);
      }
    }
    return List.copyOf(changed);
  }

  private static boolean configures(MethodNode method) {
    for (AnnotationNode annotation :
        Objects.requireNonNullElse(method.visibleAnnotations, List.<AnnotationNode>of())) {
      String name = annotation.desc.substring(annotation.desc.lastIndexOf('/') + 1);
      if (Set.of("PostConstruct;", "PreDestroy;", "Autowired;", "Inject;", "Bean;")
          .contains(name)) {
        return true;
      }
    }
    return CONFIGURING.match(method.name);
  }

  private static void addChanges(String owner, MethodNode method, Set<String> changed) {
    try {
      ValueSources sources = ValueSources.of(owner, method);
      for (AbstractInsnNode insn : method.instructions) {
        if (changedBy(insn, sources) instanceof FieldInsnNode field
            && field.owner.equals(owner)
            && !field.name.startsWith("$")) {
          changed.add(field.name);
        }
      }
    } catch (AnalyzerException e) {
      // The JVM would reject this method too.
    }
  }

  /**
   * Returns the instruction that names or loads what an instruction changes, if it changes
   * anything.
   */
  private static @Nullable AbstractInsnNode changedBy(AbstractInsnNode insn, ValueSources sources) {
    int opcode = insn.getOpcode();
    if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
      return sources.onlyProducer(insn, 2);
    } else if (insn instanceof MethodInsnNode call && opcode != Opcodes.INVOKESTATIC) {
      boolean mutates =
          STATEFUL.match(call.owner)
              || (call.owner.startsWith("java/util/") && MUTATORS.match(call.name));
      return mutates ? sources.onlyProducer(insn, Type.getArgumentCount(call.desc)) : null;
    }
    return (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC) ? insn : null;
  }
}
