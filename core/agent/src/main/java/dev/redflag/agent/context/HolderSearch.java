package dev.redflag.agent.context;

import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.flow.ValueSources;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/**
 * Finds the field from which one source line takes the array or object that it uses. The value is
 * followed through local variables, casts, and views such as {@code keySet().iterator()}. The
 * search goes by line, not by bytecode index, because a coverage agent may have changed the code.
 */
final class HolderSearch {
  static final Set<String> VIEWS =
      Set.of(
          "iterator",
          "listIterator",
          "descendingIterator",
          "keySet",
          "values",
          "entrySet",
          "subList",
          "headMap",
          "tailMap",
          "subMap",
          "stream",
          "spliterator");

  /** A field that holds an array or object. */
  record Holder(String className, String name, Type type, boolean isStatic) {
    String qualifiedName() {
      return className + "." + name;
    }
  }

  /** An instruction on the line, with the analysis of its method. */
  private record Use(AbstractInsnNode instruction, ValueSources sources) {}

  private final List<Use> uses = new ArrayList<>();

  /**
   * Prepares a search.
   *
   * @param code the class of the frame, or null if it cannot be read; then nothing is found
   */
  HolderSearch(@Nullable ClassNode code, StackTraceElement frame) {
    if (code == null) {
      return;
    }
    for (MethodNode method : code.methods) {
      if (method.name.equals(frame.getMethodName())) {
        addUses(code, method, frame.getLineNumber());
      }
    }
  }

  private void addUses(ClassNode code, MethodNode method, int wantedLine) {
    List<AbstractInsnNode> onLine = Instructions.onLine(method, wantedLine);
    if (onLine.isEmpty()) {
      return;
    }
    try {
      ValueSources sources = ValueSources.of(code.name, method);
      onLine.stream()
          .filter(insn -> sources.isReachable(method.instructions.indexOf(insn)))
          .forEach(insn -> uses.add(new Use(insn, sources)));
    } catch (AnalyzerException e) {
      uses.clear(); // the finding does without a holder
    }
  }

  /** Returns the field that holds the array whose element the line reads or writes. */
  @Nullable Holder ofElement(boolean write, String arrayType) {
    int first = write ? Opcodes.IASTORE : Opcodes.IALOAD;
    int opcode = first + elementKind(arrayType);
    return only(use -> use.instruction().getOpcode() == opcode, use -> holders(use, write ? 2 : 1));
  }

  /** Returns the field that holds the receiver of the line's calls of a method. */
  @Nullable Holder ofReceiver(String method) {
    return only(
        use -> isCall(use, method),
        use -> isStatic(use) ? List.of() : holders(use, argumentCount(use)));
  }

  /**
   * Returns the field that holds the receiver or an argument of the line's calls of a method.
   *
   * @param write whether the call changes the racing object
   * @param mayHold tests whether a type can hold the racing object
   */
  @Nullable Holder ofOperand(String method, boolean write, Predicate<Type> mayHold) {
    return only(
        use -> isCall(use, method),
        use -> {
          List<Integer> candidates = racingOperands(use, write, mayHold);
          List<Holder> all = new ArrayList<>();
          for (int depth : candidates) {
            List<Holder> found = holders(use, depth);
            if (found.isEmpty() && candidates.size() > 1) {
              return List.of(); // The racing object may be the one that no field holds.
            }
            all.addAll(found);
          }
          if (candidates.isEmpty()) { // The declared types are too general, so the fields' decide.
            int operands = argumentCount(use) + (isStatic(use) ? 0 : 1);
            for (int depth = 0; depth < operands; depth++) {
              all.addAll(holders(use, depth));
            }
            all.removeIf(holder -> operands > 1 && !mayHold.test(holder.type()));
          }
          return all;
        });
  }

  private static List<Integer> racingOperands(Use call, boolean write, Predicate<Type> mayHold) {
    return racingOperands((MethodInsnNode) call.instruction(), write, mayHold);
  }

  /** Returns the stack depths of the operands of a call that can be the racing object. */
  static List<Integer> racingOperands(MethodInsnNode call, boolean write, Predicate<Type> mayHold) {
    if (call.name.equals("arraycopy")) {
      return List.of(write ? 2 : 4);
    }
    Type[] arguments = Type.getArgumentTypes(call.desc);
    List<Integer> depths = new ArrayList<>();
    if (call.getOpcode() != Opcodes.INVOKESTATIC
        && !call.name.equals("<init>")
        && mayHold.test(Type.getObjectType(call.owner))) {
      depths.add(arguments.length);
      if (write) {
        return depths; // A call such as addAll changes its receiver, and only reads its argument.
      }
    }
    for (int i = 0; i < arguments.length; i++) {
      if (mayHold.test(arguments[i])) {
        depths.add(arguments.length - 1 - i);
      }
    }
    return depths;
  }

  /** Returns true if the line calls a static method of this name. */
  boolean callsStatic(String method) {
    return uses.stream().anyMatch(use -> isCall(use, method) && isStatic(use));
  }

  /** Returns the one field that all matching instructions use, or null if that is ambiguous. */
  private @Nullable Holder only(Predicate<Use> matches, Function<Use, List<Holder>> holdersOf) {
    Set<Holder> found = new LinkedHashSet<>();
    for (Use use : uses) {
      if (matches.test(use)) {
        List<Holder> holders = holdersOf.apply(use);
        if (holders.isEmpty()) {
          return null;
        }
        found.addAll(holders);
      }
    }
    return found.size() == 1 ? found.iterator().next() : null;
  }

  /** Returns the field from which the operand at a depth of the stack comes, or no field. */
  private static List<Holder> holders(Use start, int startDepth) {
    Use use = start;
    int depth = startDepth;
    for (int steps = 0; steps < 8; steps++) {
      AbstractInsnNode source = use.sources().onlyProducer(use.instruction(), depth);
      if (source == null) {
        break;
      }
      use = new Use(source, use.sources());
      if (source instanceof FieldInsnNode field && !isCaptured(field)) {
        boolean isStatic = field.getOpcode() == Opcodes.GETSTATIC;
        return List.of(
            new Holder(
                field.owner.replace('/', '.'), field.name, Type.getType(field.desc), isStatic));
      } else if (source.getOpcode() == Opcodes.CHECKCAST) {
        depth = 0;
      } else if (source.getOpcode() == Opcodes.AALOAD) {
        depth = 1;
      } else if (source instanceof MethodInsnNode call
          && VIEWS.contains(call.name)
          && !isStatic(use)) {
        depth = argumentCount(use);
      } else {
        break;
      }
    }
    return List.of();
  }

  /** A compiler generates such a field for a local variable that an inner class captures. */
  static boolean isCaptured(FieldInsnNode field) {
    return field.name.startsWith("val$") || field.name.startsWith("$");
  }

  private static boolean isCall(Use use, String method) {
    return use.instruction() instanceof MethodInsnNode call && call.name.equals(method);
  }

  private static boolean isStatic(Use call) {
    return call.instruction().getOpcode() == Opcodes.INVOKESTATIC;
  }

  private static int argumentCount(Use call) {
    return Type.getArgumentTypes(((MethodInsnNode) call.instruction()).desc).length;
  }

  /** Returns the distance of an array's load or store opcode from that of {@code int[]}. */
  static int elementKind(String arrayType) {
    int load =
        switch (arrayType) {
          case "int[]" -> Opcodes.IALOAD;
          case "long[]" -> Opcodes.LALOAD;
          case "float[]" -> Opcodes.FALOAD;
          case "double[]" -> Opcodes.DALOAD;
          case "byte[]", "boolean[]" -> Opcodes.BALOAD;
          case "char[]" -> Opcodes.CALOAD;
          case "short[]" -> Opcodes.SALOAD;
          default -> Opcodes.AALOAD;
        };
    return load - Opcodes.IALOAD;
  }
}
