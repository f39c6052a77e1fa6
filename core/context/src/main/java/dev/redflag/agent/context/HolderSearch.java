package dev.redflag.agent.context;

import dev.redflag.agent.context.ProgramCode.Operand;
import dev.redflag.instrument.flow.Elements;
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
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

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
    static Holder of(FieldInsnNode field) {
      boolean isStatic = field.getOpcode() == Opcodes.GETSTATIC;
      return new Holder(
          field.owner.replace('/', '.'), field.name, Type.getType(field.desc), isStatic);
    }

    String qualifiedName() {
      return className + "." + name;
    }
  }

  private final List<Operand> uses;

  /**
   * Prepares a search.
   *
   * @param code the class of the frame, or null if it cannot be read; then nothing is found
   */
  HolderSearch(@Nullable ParsedClass code, StackTraceElement frame) {
    uses = ProgramCode.onLine(code, frame).stream().filter(Operand::isReachable).toList();
  }

  /** Returns the field that holds the array whose element the line reads or writes. */
  @Nullable Holder ofElement(boolean write, String arrayType) {
    int first = write ? Opcodes.IASTORE : Opcodes.IALOAD;
    int opcode = first + elementKind(arrayType);
    return only(use -> use.user().getOpcode() == opcode, use -> holders(use, write ? 2 : 1));
  }

  /** Returns the field that holds the receiver of the line's calls of a method. */
  @Nullable Holder ofReceiver(String method) {
    return only(
        use -> isCall(use, method),
        use -> isStatic(use) ? List.of() : holders(use, ProgramCode.passedOperands(use.user())));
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
          List<Integer> candidates = racingOperands((MethodInsnNode) use.user(), write, mayHold);
          List<Holder> all = new ArrayList<>();
          for (int depth : candidates) {
            List<Holder> found = holders(use, depth);
            if (found.isEmpty() && candidates.size() > 1) {
              return List.of(); // The racing object may be the one that no field holds.
            }
            all.addAll(found);
          }
          if (candidates.isEmpty()) { // The declared types are too general, so the fields' decide.
            int operands = ProgramCode.passedOperands(use.user()) + (isStatic(use) ? 0 : 1);
            for (int depth = 0; depth < operands; depth++) {
              all.addAll(holders(use, depth));
            }
            all.removeIf(holder -> operands > 1 && !mayHold.test(holder.type()));
          }
          return all;
        });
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
      if (write) { // A call such as addAll changes its receiver, and only reads its argument.
        return List.of(arguments.length);
      }
      depths.add(arguments.length);
    }
    for (int i = 0; i < arguments.length; i++) {
      if (mayHold.test(arguments[i])) {
        depths.add(arguments.length - 1 - i);
      }
    }
    return List.copyOf(depths);
  }

  /** Returns true if the line calls a static method of this name. */
  boolean callsStatic(String method) {
    return uses.stream().anyMatch(use -> isCall(use, method) && isStatic(use));
  }

  /** Returns the one field that all matching instructions use, or null if that is ambiguous. */
  private @Nullable Holder only(
      Predicate<Operand> matches, Function<Operand, List<Holder>> holdersOf) {
    Set<Holder> found = new LinkedHashSet<>();
    for (Operand use : uses) {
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
  private static List<Holder> holders(Operand start, int startDepth) {
    Operand use = start;
    int depth = startDepth;
    for (int steps = 0; steps < 8; steps++) {
      AbstractInsnNode source = use.code().sources().onlyProducer(use.user(), depth);
      if (source == null) {
        break;
      }
      use = new Operand(use.code(), source, 0);
      if (source instanceof FieldInsnNode field && !isCaptured(field)) {
        return List.of(Holder.of(field));
      } else if (source.getOpcode() == Opcodes.CHECKCAST) {
        depth = 0;
      } else if (source.getOpcode() == Opcodes.AALOAD) {
        depth = 1;
      } else if (source instanceof MethodInsnNode call
          && VIEWS.contains(call.name)
          && !isStatic(use)) {
        depth = ProgramCode.passedOperands(use.user());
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

  private static boolean isCall(Operand use, String method) {
    return use.user() instanceof MethodInsnNode call && call.name.equals(method);
  }

  private static boolean isStatic(Operand call) {
    return call.user().getOpcode() == Opcodes.INVOKESTATIC;
  }

  /** Returns the distance of an array's load or store opcode from that of {@code int[]}. */
  static int elementKind(String arrayType) {
    int kind = Elements.ARRAYS.indexOf(arrayType.equals("boolean[]") ? "byte[]" : arrayType);
    return kind < 0 ? Opcodes.AALOAD - Opcodes.IALOAD : kind;
  }
}
