package dev.redflag.instrument.classfile;

import dev.redflag.happensbefore.JdkFact;
import dev.redflag.instrument.config.ObjectsCalls;
import dev.redflag.instrument.flow.Elements;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.flow.ProbeStores;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * Finds the fields that {@code equals} and {@code hashCode} of a class compare, where these do
 * nothing else: they write nothing, take no lock, run no loop, and call no code of the program but
 * {@code equals} and {@code hashCode} of what is in these fields. So do those of records that
 * declare none, and most that are written by hand or by a tool. No object with other such methods
 * may equal one of the class, as those of a subclass do that go by {@code super.equals}: the class
 * or both methods are final, or objects of another class are told apart by {@code getClass}.
 */
final class ComparedFields {
  /** The longest method that is looked into. */
  private static final int MAX_INSTRUCTIONS = 400;

  private final ClassShape shape;

  /** Names of those that refer to objects. */
  private final Set<String> found = new LinkedHashSet<>();

  /** Whether {@code equals} has been seen to compare the classes of its objects. */
  private boolean checksClass;

  private ComparedFields(ClassShape shape) {
    this.shape = shape;
  }

  /**
   * The names of the fields that are compared and refer to objects; null where a class declares not
   * both methods, or they may do something else.
   */
  static String[] of(RecordedMethod.Reader reader) {
    ClassShape shape = reader.shape();
    List<MethodNode> methods = new ArrayList<>();
    int flags = ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES;
    int special = Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE | Opcodes.ACC_STATIC;
    for (MethodNode method : reader.decode(Set.of("equals", "hashCode"), flags).methods) {
      if (isComparing(method.name, method.desc) && (method.access & special) == 0) {
        methods.add(method);
      }
    }
    ComparedFields fields = new ComparedFields(shape);
    if (methods.size() != 2) {
      return null;
    }
    MethodNode first = methods.get(0);
    MethodNode second = methods.get(1);
    boolean isFinal = ((shape.access | (first.access & second.access)) & Opcodes.ACC_FINAL) != 0;
    if (!fields.compares(first) || !fields.compares(second) || !(isFinal || fields.checksClass)) {
      return null;
    }
    return fields.found.toArray(new String[0]);
  }

  /** Whether a method is {@code equals} or {@code hashCode}. */
  static boolean isComparing(String name, String descriptor) {
    return name.equals("equals") && descriptor.equals(ObjectsCalls.EQUALS)
        || name.equals("hashCode") && descriptor.equals(ObjectsCalls.HASH);
  }

  private boolean compares(MethodNode method) {
    ProbeStores.removeFrom(method.instructions);
    if ((method.access & Opcodes.ACC_SYNCHRONIZED) != 0
        || !method.tryCatchBlocks.isEmpty()
        || method.instructions.size() > MAX_INSTRUCTIONS) {
      return false;
    }
    try {
      Frame<SourceValue>[] frames =
          new Analyzer<>(new SourceInterpreter()).analyze(shape.internalName, method);
      for (int i = 0; i < frames.length; i++) {
        if (frames[i] != null && !compares(method, i, frames[i])) {
          return false;
        }
      }
      checksClass |= method.name.equals("equals") && comparesClasses(method, frames);
      return true;
    } catch (AnalyzerException notFollowed) {
      return false;
    }
  }

  private boolean compares(MethodNode method, int index, Frame<SourceValue> frame) {
    AbstractInsnNode insn = method.instructions.get(index);
    return switch (insn.getOpcode()) {
      case Opcodes.MONITORENTER,
          Opcodes.MONITOREXIT,
          Opcodes.PUTFIELD,
          Opcodes.PUTSTATIC,
          Opcodes.GETSTATIC,
          Opcodes.NEW,
          Opcodes.NEWARRAY,
          Opcodes.MULTIANEWARRAY,
          Opcodes.ATHROW,
          Opcodes.INVOKESPECIAL,
          Opcodes.LOOKUPSWITCH,
          Opcodes.TABLESWITCH,
          Opcodes.JSR,
          Opcodes.RET ->
          false;
      case Opcodes.GETFIELD -> isCompared((FieldInsnNode) insn);
      case Opcodes.CHECKCAST, Opcodes.INSTANCEOF ->
          ((TypeInsnNode) insn).desc.equals(shape.internalName);
      case Opcodes.ANEWARRAY -> ((TypeInsnNode) insn).desc.equals("java/lang/Object");
      case Opcodes.AASTORE -> isOfField(top(frame, 0)) && isNewArray(top(frame, 2));
      case Opcodes.LDC -> {
        Object constant = ((LdcInsnNode) insn).cst;
        yield constant instanceof Number || constant instanceof String;
      }
      case Opcodes.INVOKEVIRTUAL, Opcodes.INVOKEINTERFACE ->
          isCallOfField((MethodInsnNode) insn, frame);
      case Opcodes.INVOKESTATIC -> isComputing((MethodInsnNode) insn, frame);
      case Opcodes.INVOKEDYNAMIC -> isOfRecord((InvokeDynamicInsnNode) insn);
      default ->
          !Elements.isAccess(insn.getOpcode())
              && !(insn instanceof JumpInsnNode jump
                  && method.instructions.indexOf(jump.label) < index);
    };
  }

  /**
   * Whether {@code equals} is false of all objects of other classes, by {@code getClass}, before it
   * looks at a field: no jump goes back, and nothing else that comes before could tell an object of
   * another class from one of this class.
   */
  private static boolean comparesClasses(MethodNode method, Frame<SourceValue>[] frames) {
    for (int i = 0; i < frames.length; i++) {
      AbstractInsnNode insn = method.instructions.get(i);
      switch (insn.getOpcode()) {
        case Opcodes.INSTANCEOF, Opcodes.CHECKCAST, Opcodes.GETFIELD, Opcodes.INVOKESTATIC -> {
          return false;
        }
        case Opcodes.IF_ACMPEQ, Opcodes.IF_ACMPNE -> {
          if (frames[i] != null && isClass(top(frames[i], 0)) && isClass(top(frames[i], 1))) {
            boolean jumps = insn.getOpcode() == Opcodes.IF_ACMPNE;
            return returnsFalse(jumps ? ((JumpInsnNode) insn).label : insn.getNext());
          }
        }
        default -> {}
      }
    }
    return false;
  }

  private static boolean isClass(SourceValue value) {
    for (AbstractInsnNode source : value.insns) {
      if (!(source instanceof MethodInsnNode call) || !call.name.equals("getClass")) {
        return false;
      }
    }
    return !value.insns.isEmpty();
  }

  private static boolean returnsFalse(AbstractInsnNode from) {
    AbstractInsnNode first = Instructions.isReal(from) ? from : Instructions.nextReal(from);
    if (first instanceof JumpInsnNode jump && jump.getOpcode() == Opcodes.GOTO) {
      first = Instructions.nextReal(jump.label); // A probe on a branch leaves this detour.
    }
    AbstractInsnNode second = first == null ? null : Instructions.nextReal(first);
    return second != null
        && first.getOpcode() == Opcodes.ICONST_0
        && second.getOpcode() == Opcodes.IRETURN;
  }

  private boolean isCompared(FieldInsnNode insn) {
    ClassShape.Member field = shape.member(insn.name, insn.desc);
    if (field == null || !insn.owner.equals(shape.internalName)) {
      return false;
    }
    note(field);
    return (field.access() & (Opcodes.ACC_VOLATILE | Opcodes.ACC_STATIC)) == 0;
  }

  private void note(ClassShape.Member field) {
    if (Type.getType(field.descriptor()).getSort() >= Type.ARRAY) {
      found.add(field.name());
    }
  }

  /** What the JDK makes for a record that declares no such method. */
  private boolean isOfRecord(InvokeDynamicInsnNode insn) {
    if (!insn.bsm.getOwner().equals("java/lang/runtime/ObjectMethods")) {
      return false;
    }
    for (ClassShape.Member field : shape.fields) {
      if ((field.access() & Opcodes.ACC_STATIC) == 0) {
        note(field);
      }
    }
    return true;
  }

  private static boolean isCallOfField(MethodInsnNode call, Frame<SourceValue> frame) {
    String method = call.name + call.desc;
    if (method.equals("getClass()Ljava/lang/Class;")) {
      return true;
    }
    if (isComparing(call.name, call.desc)) {
      return isOfField(top(frame, Type.getArgumentTypes(call.desc).length));
    }
    return isOfValues(call);
  }

  private static boolean isComputing(MethodInsnNode call, Frame<SourceValue> frame) {
    return switch (call.owner) {
      case "java/util/Objects" ->
          switch (call.name + call.desc) {
            case "equals(Ljava/lang/Object;Ljava/lang/Object;)Z" -> isOfField(top(frame, 1));
            case "hashCode(Ljava/lang/Object;)I" -> isOfField(top(frame, 0));
            case "hash([Ljava/lang/Object;)I" -> isNewArray(top(frame, 0));
            default -> false;
          };
      case "java/util/Arrays" ->
          (call.name.equals("equals") || call.name.equals("hashCode"))
              && call.desc.indexOf('L') < 0;
      case "kotlin/jvm/internal/Intrinsics" -> // as equals of data classes calls it
          (call.name + call.desc).equals("areEqual(Ljava/lang/Object;Ljava/lang/Object;)Z")
              && isOfField(top(frame, 1));
      default -> isOfValues(call);
    };
  }

  /** A method of a number or string that is given no other object. */
  private static boolean isOfValues(MethodInsnNode call) {
    if (!JdkFact.COMPARED_BY_VALUE.holdsFor(call.owner)) {
      return false;
    }
    for (Type argument : Type.getArgumentTypes(call.desc)) {
      if (argument.getSort() >= Type.ARRAY
          && !JdkFact.COMPARED_BY_VALUE.holdsFor(argument.getInternalName())) {
        return false;
      }
    }
    return true;
  }

  /**
   * @param depth 0 for the top
   */
  private static SourceValue top(Frame<SourceValue> frame, int depth) {
    return frame.getStack(frame.getStackSize() - 1 - depth);
  }

  /** Whether a value comes from a field, or is a number of one. */
  private static boolean isOfField(SourceValue value) {
    for (AbstractInsnNode source : value.insns) {
      boolean boxed =
          source instanceof MethodInsnNode call
              && call.name.equals("valueOf")
              && JdkFact.COMPARED_BY_VALUE.holdsFor(call.owner);
      if (source.getOpcode() != Opcodes.GETFIELD && !boxed) {
        return false;
      }
    }
    return !value.insns.isEmpty();
  }

  /** Whether a value is an array that was made just now, or a copy of what lies below it. */
  private static boolean isNewArray(SourceValue value) {
    for (AbstractInsnNode source : value.insns) {
      if (source.getOpcode() != Opcodes.DUP && source.getOpcode() != Opcodes.ANEWARRAY) {
        return false;
      }
    }
    return !value.insns.isEmpty();
  }
}
