package dev.redflag.rows.call;

import dev.redflag.instrument.classfile.ClassFiles;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The calls in the code of one method.
 *
 * @param calls also the methods that its lambdas and method references stand for
 * @param frame a stack frame for its last line
 */
record MethodCalls(Class<?> owner, List<Call> calls, String frame) {
  /** A call, with the binary name of its class, and the name and descriptor of its method. */
  record Call(String owner, String signature, boolean isVirtual) {}

  private static final ClassValue<Map<String, MethodCalls>> BY_SIGNATURE =
      new ClassValue<>() {
        @Override
        protected Map<String, MethodCalls> computeValue(Class<?> type) {
          return read(type);
        }
      };

  /**
   * Returns the code that a class declares or inherits for a method, if it is in a selected class.
   */
  static @Nullable MethodCalls find(Class<?> type, String signature, Predicate<Class<?>> selects) {
    MethodCalls declared = selects.test(type) ? BY_SIGNATURE.get(type).get(signature) : null;
    return declared != null
        ? declared
        : supertypesOf(type)
            .map(parent -> find(parent, signature, selects))
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
  }

  static Stream<Class<?>> supertypesOf(Class<?> type) {
    return Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
  }

  private static Map<String, MethodCalls> read(Class<?> type) {
    ClassNode node =
        new ClassFiles.OfLoader(type.getClassLoader())
            .parse(Type.getInternalName(type), ClassReader.SKIP_FRAMES);
    Map<String, MethodCalls> methods = new HashMap<>();
    if (node != null) {
      for (MethodNode method : node.methods) {
        if (method.instructions.size() > 0) {
          methods.put(method.name + method.desc, read(type, node.sourceFile, method));
        }
      }
    }
    return methods;
  }

  private static MethodCalls read(Class<?> type, @Nullable String file, MethodNode method) {
    Set<Call> calls = new LinkedHashSet<>();
    int line = -1;
    for (AbstractInsnNode insn : method.instructions) {
      if (insn instanceof LineNumberNode number) {
        line = Math.max(line, number.line);
      } else if (insn instanceof MethodInsnNode call) {
        int opcode = call.getOpcode();
        boolean isVirtual = opcode == Opcodes.INVOKEVIRTUAL || opcode == Opcodes.INVOKEINTERFACE;
        calls.add(new Call(call.owner.replace('/', '.'), call.name + call.desc, isVirtual));
      } else if (insn instanceof InvokeDynamicInsnNode dynamic) {
        for (Object argument : dynamic.bsmArgs) {
          if (argument instanceof Handle target && target.getTag() >= Opcodes.H_INVOKEVIRTUAL) {
            boolean isVirtual = target.isInterface() || target.getTag() == Opcodes.H_INVOKEVIRTUAL;
            calls.add(
                new Call(
                    target.getOwner().replace('/', '.'),
                    target.getName() + target.getDesc(),
                    isVirtual));
          }
        }
      }
    }
    return new MethodCalls(
        type,
        List.copyOf(calls),
        new StackTraceElement(type.getName(), method.name, file, line).toString());
  }
}
