package dev.redflag.agent.context;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Recognizes a field that a call first resets and then counts in, so that its value belongs to that
 * call.
 */
final class CallCounters {
  private final ClassNode type;
  private final Set<MethodNode> visited = new HashSet<>();

  /**
   * The first access of each field in the order of the code, through the calls within the class.
   */
  private final Map<String, FieldInsnNode> firstAccesses = new HashMap<>();

  private final Set<String> computed = new HashSet<>();

  private CallCounters(ClassNode type) {
    this.type = type;
  }

  /** Returns the fields in which a method first stores a constant, and later a computed value. */
  static Set<String> resetBy(ClassNode type, String method) {
    CallCounters search = new CallCounters(type);
    search.visit(method, "");
    return search.firstAccesses.values().stream()
        .filter(first -> stores(first, true) && search.computed.contains(first.name))
        .map(first -> first.name)
        .collect(Collectors.toSet());
  }

  private void visit(String name, String descriptor) {
    for (MethodNode method : type.methods) {
      if (method.name.equals(name)
          && method.desc.startsWith(descriptor)
          && !visited.contains(method)) {
        visited.add(method);
        method.instructions.forEach(this::visit);
      }
    }
  }

  private void visit(AbstractInsnNode insn) {
    if (insn instanceof FieldInsnNode access) {
      firstAccesses.putIfAbsent(access.name, access);
      if (stores(access, false)) {
        computed.add(access.name);
      }
    } else if (insn instanceof MethodInsnNode call
        && call.owner.equals(type.name)
        && !call.name.equals("<init>")) {
      visit(call.name, call.desc);
    } else if (insn instanceof InvokeDynamicInsnNode lambda) {
      for (Object argument : lambda.bsmArgs) {
        if (argument instanceof Handle body && body.getOwner().equals(type.name)) {
          visit(body.getName(), body.getDesc());
        }
      }
    }
  }

  private static boolean stores(FieldInsnNode access, boolean constant) {
    if (access.getOpcode() != Opcodes.PUTFIELD && access.getOpcode() != Opcodes.PUTSTATIC) {
      return false;
    }
    int source = access.getPrevious().getOpcode();
    return (source >= Opcodes.ICONST_M1 && source <= Opcodes.LDC) == constant;
  }
}
