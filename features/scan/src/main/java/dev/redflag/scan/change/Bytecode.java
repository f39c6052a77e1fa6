package dev.redflag.scan.change;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Describes members without their lines and names of variables, so that equal code is equal. */
final class Bytecode {
  /** The compiler numbers lambdas through the whole class. */
  private static final Pattern LAMBDA_NUMBER = Pattern.compile("(lambda\\$[\\p{L}\\w]+)\\$\\d+");

  private Bytecode() {}

  /** Returns the methods of a class by keys that stay if other methods are added. */
  static Map<String, MethodNode> methodsOf(ClassNode type) {
    Map<String, MethodNode> methods = new LinkedHashMap<>();
    Map<String, Integer> seen = new HashMap<>();
    for (MethodNode method : type.methods) {
      String key = withoutNumbers(method.name) + method.desc;
      methods.put(key + seen.merge(key, 1, Integer::sum), method);
    }
    return methods;
  }

  private static String withoutNumbers(String text) {
    return LAMBDA_NUMBER.matcher(text).replaceAll("$1");
  }

  /** Describes what concerns all members of a class. */
  static String ofHeader(ClassNode type) {
    return type.superName + describe(type.visibleAnnotations) + describe(type.invisibleAnnotations);
  }

  static String ofMethod(MethodNode method) {
    Map<LabelNode, Integer> positions = new HashMap<>();
    List<AbstractInsnNode> code = new ArrayList<>();
    for (AbstractInsnNode insn : method.instructions) {
      if (insn instanceof LabelNode label) {
        positions.put(label, code.size());
      } else if (insn.getOpcode() >= 0) {
        code.add(insn);
      }
    }
    StringBuilder text = new StringBuilder().append(method.access);
    text.append(describe(method.visibleAnnotations)).append(describe(method.invisibleAnnotations));
    for (AbstractInsnNode insn : code) {
      text.append(ofInstruction(insn)).append(targetsOf(insn).map(positions::get).toList());
    }
    method.tryCatchBlocks.forEach(
        block ->
            text.append(block.type)
                .append(
                    Stream.of(block.start, block.end, block.handler).map(positions::get).toList()));
    return text.toString();
  }

  static String ofDeclaration(FieldNode field) {
    return field.access
        + field.desc
        + field.value
        + describe(field.visibleAnnotations)
        + describe(field.invisibleAnnotations);
  }

  /** Returns the instructions of the initializers that compute the values of a field. */
  static List<AbstractInsnNode> initialValueOf(ClassNode type, FieldNode field) {
    List<AbstractInsnNode> all = new ArrayList<>();
    for (MethodNode method : type.methods) {
      List<AbstractInsnNode> pending = new ArrayList<>();
      for (AbstractInsnNode insn :
          method.name.startsWith("<") ? method.instructions.toArray() : new AbstractInsnNode[0]) {
        if (insn.getOpcode() == Opcodes.PUTFIELD || insn.getOpcode() == Opcodes.PUTSTATIC) {
          all.addAll(((FieldInsnNode) insn).name.equals(field.name) ? pending : List.of());
          pending.clear();
        } else if (insn instanceof MethodInsnNode call
            && call.name.equals("<init>")
            && call.owner.equals(type.superName)) {
          pending.clear();
        } else if (insn.getOpcode() >= 0 && !(insn instanceof VarInsnNode)) {
          pending.add(insn);
        }
      }
    }
    return all;
  }

  /** Describes an instruction without the targets of its jumps. */
  static String ofInstruction(AbstractInsnNode insn) {
    return insn.getOpcode() + " " + withoutNumbers(String.valueOf(operandsOf(insn)));
  }

  private static Object operandsOf(AbstractInsnNode insn) {
    if (insn instanceof FieldInsnNode field) {
      return field.owner + '.' + field.name + ' ' + field.desc;
    } else if (insn instanceof MethodInsnNode call) {
      return call.owner + '.' + call.name + call.desc;
    } else if (insn instanceof InvokeDynamicInsnNode call) {
      return call.name + call.desc + Arrays.toString(call.bsmArgs);
    } else if (insn instanceof TypeInsnNode type) {
      return type.desc;
    } else if (insn instanceof LdcInsnNode constant) {
      return constant.cst;
    } else if (insn instanceof IntInsnNode number) {
      return number.operand;
    } else if (insn instanceof VarInsnNode local) {
      return local.var;
    } else if (insn instanceof IincInsnNode increment) {
      return List.of(increment.var, increment.incr);
    } else if (insn instanceof LookupSwitchInsnNode cases) {
      return cases.keys;
    }
    return insn instanceof TableSwitchInsnNode cases ? cases.min : "";
  }

  private static Stream<LabelNode> targetsOf(AbstractInsnNode insn) {
    if (insn instanceof LookupSwitchInsnNode cases) {
      return Stream.concat(Stream.of(cases.dflt), cases.labels.stream());
    } else if (insn instanceof TableSwitchInsnNode cases) {
      return Stream.concat(Stream.of(cases.dflt), cases.labels.stream());
    }
    return insn instanceof JumpInsnNode jump ? Stream.of(jump.label) : Stream.empty();
  }

  private static String describe(@Nullable Object value) {
    if (value instanceof AnnotationNode annotation) {
      return annotation.desc + describe(annotation.values);
    } else if (value instanceof List<?> values) {
      return values.stream().map(Bytecode::describe).toList().toString();
    }
    return value instanceof String[] constant ? Arrays.toString(constant) : String.valueOf(value);
  }
}
