package dev.redflag.instrument.schedule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * The declarations of a class, and the calls of interest in each of its methods. Reading these is
 * much faster than parsing all code, and shows which methods can be copied as they are.
 */
@NullMarked
final class ClassOutline {
  private static final int METHOD_REFERENCE = 10;
  private static final int INTERFACE_METHOD_REFERENCE = 11;

  /** The class with its methods, but without their code. */
  final ClassNode declarations = new ClassNode();

  private final Map<String, List<MethodInsnNode>> calls = new HashMap<>();

  /**
   * Reads a class.
   *
   * @param ofInterest selects the calls to keep; null if no calls are needed
   */
  ClassOutline(ClassReader reader, @Nullable Predicate<MethodInsnNode> ofInterest) {
    ClassVisitor visitor =
        new ClassVisitor(Opcodes.ASM9, declarations) {
          @Override
          public @Nullable MethodVisitor visitMethod(
              int access,
              String name,
              String descriptor,
              @Nullable String signature,
              String @Nullable [] exceptions) {
            declarations.methods.add(new MethodNode(access, name, descriptor, null, null));
            return ofInterest == null ? null : collector(name + descriptor, ofInterest);
          }
        };
    reader.accept(visitor, ClassReader.SKIP_FRAMES);
  }

  private MethodVisitor collector(String method, Predicate<MethodInsnNode> ofInterest) {
    return new MethodVisitor(Opcodes.ASM9) {
      @Override
      public void visitMethodInsn(
          int opcode, String owner, String name, String descriptor, boolean isInterface) {
        MethodInsnNode call = new MethodInsnNode(opcode, owner, name, descriptor, isInterface);
        if (ofInterest.test(call)) {
          calls.computeIfAbsent(method, absent -> new ArrayList<>()).add(call);
        }
      }
    };
  }

  /** Returns the calls of interest in a method. */
  List<MethodInsnNode> callsOf(String name, String descriptor) {
    return calls.getOrDefault(name + descriptor, List.of());
  }

  /** Returns the methods of interest that the constant pool names, each as a virtual call. */
  static List<MethodInsnNode> references(ClassReader reader, Predicate<MethodInsnNode> ofInterest) {
    List<MethodInsnNode> found = new ArrayList<>();
    char[] buffer = new char[reader.getMaxStringLength()];
    for (int i = 1; i < reader.getItemCount(); i++) {
      int item = reader.getItem(i); // 0 for the second half of a long or a double
      int tag = item == 0 ? 0 : reader.readByte(item - 1);
      if (tag == METHOD_REFERENCE || tag == INTERFACE_METHOD_REFERENCE) {
        int nameAndType = reader.getItem(reader.readUnsignedShort(item + 2));
        MethodInsnNode call =
            new MethodInsnNode(
                Opcodes.INVOKEVIRTUAL,
                reader.readClass(item, buffer),
                reader.readUTF8(nameAndType, buffer),
                reader.readUTF8(nameAndType + 2, buffer));
        if (ofInterest.test(call)) {
          found.add(call);
        }
      }
    }
    return found;
  }
}
