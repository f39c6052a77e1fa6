package dev.redflag.instrument.testing;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Generates constructor prologues. For each method of a class, it adds a constructor that runs the
 * method's code before it calls {@code super()}. The constructors are meant to be verified, not
 * run.
 */
public final class Prologues {
  /** Variables before those of the method: {@code this} and a parameter that may replace it. */
  private static final int SHIFT = 2;

  /** How compilers lay out a prologue. */
  public enum Shape {
    /** As javac does: {@code this} stays in variable 0. */
    PLAIN,
    /** As Kotlin does around a try block: {@code this} is also spilled to another variable. */
    SPILLED,
    /** As a code shrinker may: the frames name only the spilled copy. */
    MOVED,
    /** The prologue first constructs another object of the same class. */
    AFTER_NEW,
    /** As Groovy does: another branch with its own {@code super()} comes first in the code. */
    AFTER_BRANCH
  }

  private Prologues() {}

  /** Returns the class file with the added constructors. */
  public static byte[] addTo(byte[] classFile, Shape shape) {
    ClassNode target = read(classFile);
    int number = 0;
    for (MethodNode method : read(classFile).methods) {
      if (!method.name.startsWith("<") && method.instructions.size() > 0) {
        target.methods.add(toConstructor(target, method, "marker/M" + number++, shape));
      }
    }
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    target.accept(writer);
    return writer.toByteArray();
  }

  private static ClassNode read(byte[] classFile) {
    ClassNode node = new ClassNode();
    new ClassReader(classFile).accept(node, ClassReader.EXPAND_FRAMES);
    return node;
  }

  /** The marker is the type of the first parameter, which makes the descriptor unique. */
  private static MethodNode toConstructor(
      ClassNode owner, MethodNode method, String marker, Shape shape) {
    List<Type> parameters = new ArrayList<>(List.of(Type.getObjectType(marker)));
    if ((method.access & Opcodes.ACC_STATIC) == 0) {
      parameters.add(Type.getObjectType(owner.name));
    }
    parameters.addAll(List.of(Type.getArgumentTypes(method.desc)));
    MethodNode constructor =
        new MethodNode(
            Opcodes.ACC_PUBLIC,
            "<init>",
            Type.getMethodDescriptor(Type.VOID_TYPE, parameters.toArray(Type[]::new)),
            null,
            null);
    constructor.tryCatchBlocks = method.tryCatchBlocks;
    InsnList code = constructor.instructions;
    LabelNode end = new LabelNode();
    List<Object> prefix = prefix(shape);
    for (AbstractInsnNode insn : method.instructions.toArray()) {
      method.instructions.remove(insn);
      code.add(shift(insn, prefix, end));
    }
    code.insert(entry(owner, parameters, shape));
    code.add(end);
    code.add(frame(prefix));
    code.add(callSuper(owner.superName, prefix.lastIndexOf(Opcodes.UNINITIALIZED_THIS)));
    return constructor;
  }

  private static List<Object> prefix(Shape shape) {
    return switch (shape) {
      case SPILLED -> List.of(Opcodes.UNINITIALIZED_THIS, Opcodes.UNINITIALIZED_THIS);
      case MOVED -> List.of(Opcodes.TOP, Opcodes.UNINITIALIZED_THIS);
      case PLAIN, AFTER_NEW, AFTER_BRANCH -> List.of(Opcodes.UNINITIALIZED_THIS, Opcodes.TOP);
    };
  }

  private static InsnList shift(AbstractInsnNode insn, List<Object> prefix, LabelNode end) {
    InsnList shifted = new InsnList();
    int opcode = insn.getOpcode();
    if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
      if (opcode != Opcodes.RETURN) {
        boolean wide = opcode == Opcodes.LRETURN || opcode == Opcodes.DRETURN;
        shifted.add(new InsnNode(wide ? Opcodes.POP2 : Opcodes.POP));
      }
      shifted.add(new JumpInsnNode(Opcodes.GOTO, end));
      return shifted;
    }
    if (insn instanceof VarInsnNode variable) {
      variable.var += SHIFT;
    } else if (insn instanceof IincInsnNode increment) {
      increment.var += SHIFT;
    } else if (insn instanceof FrameNode frame) {
      frame.local.addAll(0, prefix);
    }
    shifted.add(insn);
    return shifted;
  }

  private static InsnList entry(ClassNode owner, List<Type> parameters, Shape shape) {
    InsnList code = new InsnList();
    switch (shape) {
      case PLAIN -> {}
      case SPILLED, MOVED -> {
        code.add(new VarInsnNode(Opcodes.ALOAD, 0));
        code.add(new VarInsnNode(Opcodes.ASTORE, 1));
      }
      case AFTER_NEW -> {
        code.add(new TypeInsnNode(Opcodes.NEW, owner.name));
        code.add(new MethodInsnNode(Opcodes.INVOKESPECIAL, owner.name, "<init>", "()V"));
      }
      case AFTER_BRANCH -> {
        LabelNode body = new LabelNode();
        code.add(new VarInsnNode(Opcodes.ALOAD, 1));
        code.add(new JumpInsnNode(Opcodes.IFNULL, body));
        code.add(callSuper(owner.superName, 0));
        code.add(body);
        List<Object> locals = new ArrayList<>(List.of(Opcodes.UNINITIALIZED_THIS));
        parameters.forEach(parameter -> locals.add(frameType(parameter)));
        code.add(frame(locals));
        code.add(new InsnNode(Opcodes.NOP)); // the method may begin with a frame of its own
      }
    }
    return code;
  }

  private static Object frameType(Type type) {
    return switch (type.getSort()) {
      case Type.LONG -> Opcodes.LONG;
      case Type.FLOAT -> Opcodes.FLOAT;
      case Type.DOUBLE -> Opcodes.DOUBLE;
      case Type.OBJECT, Type.ARRAY -> type.getInternalName();
      default -> Opcodes.INTEGER;
    };
  }

  private static FrameNode frame(List<Object> locals) {
    return new FrameNode(Opcodes.F_NEW, locals.size(), locals.toArray(), 0, new Object[0]);
  }

  private static InsnList callSuper(String superName, int self) {
    InsnList code = new InsnList();
    code.add(new VarInsnNode(Opcodes.ALOAD, self));
    code.add(new MethodInsnNode(Opcodes.INVOKESPECIAL, superName, "<init>", "()V"));
    code.add(new InsnNode(Opcodes.RETURN));
    return code;
  }
}
