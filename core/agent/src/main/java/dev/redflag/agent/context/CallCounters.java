package dev.redflag.agent.context;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
  private final String field;
  private final Set<MethodNode> visited = new HashSet<>();

  /** The accesses of the field in the order of the code, through the calls within the class. */
  private final List<FieldInsnNode> accesses = new ArrayList<>();

  private CallCounters(ClassNode type, String field) {
    this.type = type;
    this.field = field;
  }

  /**
   * Returns true if the first access of a method stores a constant, and a later one a computed
   * value.
   */
  static boolean isResetBy(ClassNode type, String method, String field) {
    CallCounters search = new CallCounters(type, field);
    search.visit(method, "");
    return !search.accesses.isEmpty()
        && stores(search.accesses.get(0), true)
        && search.accesses.stream().anyMatch(access -> stores(access, false));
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
    if (insn instanceof FieldInsnNode access && access.name.equals(field)) {
      accesses.add(access);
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
