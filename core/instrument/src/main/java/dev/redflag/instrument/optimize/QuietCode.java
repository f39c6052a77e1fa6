package dev.redflag.instrument.optimize;

import dev.redflag.happensbefore.JdkFact;
import dev.redflag.instrument.classfile.ClassContext;
import dev.redflag.instrument.classfile.ClassShape;
import dev.redflag.instrument.classfile.FieldKind;
import dev.redflag.instrument.classfile.RecordedMethod;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Tells code of a class that cannot synchronize, nor run code that might: no monitor, no access to
 * a volatile field, no initialization of a class, and no call but of arithmetic of the JDK and of
 * methods of the class itself that are so, and that nothing can override.
 */
final class QuietCode {
  /** The longest method that is looked into. */
  private static final int MAX_CALLED = 200;

  private final ClassContext context;
  private final RecordedMethod.Reader reader;

  /** The methods that nothing can override, by name and descriptor; null until one is called. */
  private Map<String, MethodNode> methods;

  /** Which of them are quiet. What is being looked at is not: it may call itself without end. */
  private final Map<String, Boolean> quiet = new HashMap<>();

  /** Of a class by its file, which is read only where a method of it is called. */
  QuietCode(ClassContext context, RecordedMethod.Reader reader) {
    this.context = context;
    this.reader = reader;
  }

  /** Whether an instruction of a method is quiet. */
  boolean has(MethodNode method, AbstractInsnNode insn) {
    switch (insn.getOpcode()) {
      case Opcodes.MONITORENTER,
          Opcodes.MONITOREXIT,
          Opcodes.INVOKEDYNAMIC,
          Opcodes.INVOKEINTERFACE,
          Opcodes.NEW,
          Opcodes.MULTIANEWARRAY,
          Opcodes.ANEWARRAY,
          Opcodes.JSR,
          Opcodes.RET -> {
        return false;
      }
      case Opcodes.CHECKCAST, Opcodes.INSTANCEOF -> {
        String type = ((TypeInsnNode) insn).desc;
        return type.startsWith("java/lang/") || context.isOwn(type) || isOfNumbers(type);
      }
      case Opcodes.LDC -> {
        Object constant = ((LdcInsnNode) insn).cst;
        return constant instanceof Number || constant instanceof String;
      }
      case Opcodes.INVOKESTATIC -> {
        MethodInsnNode call = (MethodInsnNode) insn;
        return isArithmetic(call) || isInitialized(method) && isOfQuiet(call);
      }
      case Opcodes.INVOKEVIRTUAL, Opcodes.INVOKESPECIAL -> {
        return isOfQuiet((MethodInsnNode) insn);
      }
      case Opcodes.GETFIELD, Opcodes.PUTFIELD -> {
        return isSettled((FieldInsnNode) insn);
      }
      case Opcodes.GETSTATIC, Opcodes.PUTSTATIC -> {
        FieldInsnNode field = (FieldInsnNode) insn;
        return context.isOwn(field.owner) && isSettled(field) && isInitialized(method);
      }
      default -> {
        return true;
      }
    }
  }

  private boolean isArithmetic(MethodInsnNode call) {
    return ClassShape.isJdk(call.owner)
        && JdkFact.ARITHMETIC.holdsFor(call.owner)
        && call.desc.indexOf('L') < 0
        && call.desc.indexOf('[') < 0;
  }

  /** Whether the class is initialized, or is being so by this thread, where a method of it runs. */
  private boolean isInitialized(MethodNode method) {
    return !context.record().needsInitialization()
        || (method.access & Opcodes.ACC_STATIC) != 0
        || method.name.equals("<init>");
  }

  /** An array of numbers needs no class to be loaded. */
  private static boolean isOfNumbers(String type) {
    return type.startsWith("[") && type.indexOf('L') < 0;
  }

  private boolean isSettled(FieldInsnNode field) {
    FieldKind kind = context.kind(field.owner, field.name, field.desc);
    return kind == FieldKind.PLAIN || kind == FieldKind.FINAL;
  }

  private boolean isOfQuiet(MethodInsnNode call) {
    if (!context.isOwn(call.owner) || call.name.startsWith("<")) {
      return false;
    }
    String key = call.name + call.desc;
    Boolean known = quiet.get(key);
    if (known != null) {
      return known;
    }
    quiet.put(key, false);
    MethodNode called = methods().get(key);
    boolean found = called != null && isQuiet(called);
    quiet.put(key, found);
    return found;
  }

  /** Whether a method is quiet, and writes nothing from which a loop may load its arrays. */
  private boolean isQuiet(MethodNode method) {
    if ((method.access & (Opcodes.ACC_SYNCHRONIZED | Opcodes.ACC_NATIVE)) != 0
        || method.instructions.size() > MAX_CALLED) {
      return false;
    }
    for (AbstractInsnNode insn : method.instructions) {
      int opcode = insn.getOpcode();
      boolean stores =
          opcode == Opcodes.AASTORE
              || (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC)
                  && ((FieldInsnNode) insn).desc.length() > 1;
      if (stores || !has(method, insn)) {
        return false;
      }
    }
    return true;
  }

  private Map<String, MethodNode> methods() {
    if (methods != null) {
      return methods;
    }
    methods = new HashMap<>();
    boolean sealed = (reader.getAccess() & Opcodes.ACC_FINAL) != 0;
    int fixed = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_FINAL;
    Set<String> names = new HashSet<>();
    for (ClassShape.Member method : reader.shape().methods) {
      if (sealed || (method.access() & fixed) != 0) {
        names.add(method.name());
      }
    }
    int flags = ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES;
    for (MethodNode method : reader.decode(names, flags).methods) {
      if (sealed || (method.access & fixed) != 0) {
        methods.put(method.name + method.desc, method);
      }
    }
    return methods;
  }
}
