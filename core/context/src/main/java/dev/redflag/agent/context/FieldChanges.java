package dev.redflag.agent.context;

import dev.redflag.agent.context.ProgramCode.Code;
import dev.redflag.agent.context.ProgramCode.Operand;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * What one method does with instance fields. A field stands for the array in it, too.
 *
 * @param changes the writes of fields and of their arrays
 * @param dependences the pairs of fields of which one indexes the other, or goes into its value
 * @param calls the calls of instance methods
 */
record FieldChanges(List<Change> changes, List<Dependence> dependences, List<Call> calls) {
  static final FieldChanges NONE = new FieldChanges(List.of(), List.of(), List.of());

  private static final Set<Integer> TESTS_FOR_UNSET =
      Set.of(Opcodes.IFNULL, Opcodes.IFNONNULL, Opcodes.IFEQ, Opcodes.IFNE);

  /** How a write computes its value. */
  enum Kind {
    /** It is a constant, a new object, or a value that a set-up method computes. */
    RESET,
    /** It is a number that is computed from the old one. */
    COUNT,
    /** It is a number or a boolean that the caller has passed. */
    ARGUMENT,
    /** It fills a cache that was unset. */
    LAZY,
    OTHER
  }

  /** A write of a field, or of an element of its array. */
  record Change(FieldInsnNode field, Kind kind) {
    Change asReset() {
      return new Change(field, Kind.RESET);
    }
  }

  /** A call, and whether each of its arguments is a constant or a new object. */
  record Call(MethodInsnNode instruction, boolean hasFreshArguments) {}

  /** A field whose value or element depends on another field. */
  record Dependence(FieldInsnNode field, FieldInsnNode on) {}

  /** Analyzes a method. One that checks a field before it locks is initializing lazily. */
  static FieldChanges of(Code code) {
    FieldChanges found = new FieldChanges(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    Set<String> readBeforeLock = new HashSet<>();
    boolean hasLocked = false;
    for (AbstractInsnNode insn : code.method().instructions) {
      hasLocked |= insn.getOpcode() == Opcodes.MONITORENTER;
      if (insn instanceof FieldInsnNode field
          && insn.getOpcode() == Opcodes.GETFIELD
          && !hasLocked) {
        readBeforeLock.add(field.name);
      } else if (insn instanceof FieldInsnNode field
          && insn.getOpcode() == Opcodes.PUTFIELD
          && hasLocked
          && readBeforeLock.contains(field.name)) {
        return NONE;
      }
      found.add(code, insn);
    }
    if (found.fillsOneCache(code)) {
      return new FieldChanges(
          List.of(new Change(found.changes.get(0).field(), Kind.LAZY)), List.of(), List.of());
    }
    return found.isSetUp(code) ? found.asResets() : found;
  }

  /**
   * Returns true if a method writes only one field, after it has tested that field for being unset.
   * Such a cache does not change together with the fields from which it is computed.
   */
  private boolean fillsOneCache(Code code) {
    if (changes.size() != 1
        || changes.get(0).kind() == Kind.COUNT
        || changes.get(0).field().desc.startsWith("[")) {
      return false;
    }
    FieldInsnNode written = changes.get(0).field();
    for (AbstractInsnNode insn = written; insn != null; insn = insn.getPrevious()) {
      if (TESTS_FOR_UNSET.contains(insn.getOpcode())
          && producersOf(new Operand(code, insn, 0)).stream()
              .anyMatch(
                  producer ->
                      producer instanceof FieldInsnNode read && read.name.equals(written.name))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns true if a method computes fields without having read any that it writes. One that only
   * stores its arguments does not count, because its caller may have computed one from the other.
   */
  private boolean isSetUp(Code code) {
    Set<String> read = new HashSet<>();
    Set<String> written = new HashSet<>();
    boolean computes = false;
    for (AbstractInsnNode insn : code.method().instructions) {
      if (insn instanceof FieldInsnNode field && insn.getOpcode() == Opcodes.PUTFIELD) {
        written.add(field.name);
        computes |=
            producersOf(new Operand(code, insn, 0)).stream()
                .anyMatch(producer -> !(producer instanceof VarInsnNode) && !isFresh(producer));
      } else if (insn instanceof FieldInsnNode field && !written.contains(field.name)) {
        read.add(field.name);
      }
    }
    return computes && changes.stream().noneMatch(change -> read.contains(change.field().name));
  }

  private FieldChanges asResets() {
    return new FieldChanges(
        changes.stream()
            .map(
                change ->
                    change.field().getOpcode() == Opcodes.PUTFIELD ? change.asReset() : change)
            .toList(),
        dependences,
        calls.stream().map(call -> new Call(call.instruction(), true)).toList());
  }

  private void add(Code code, AbstractInsnNode insn) {
    int opcode = insn.getOpcode();
    if (insn instanceof FieldInsnNode field && opcode == Opcodes.PUTFIELD) {
      addWrite(field, new Operand(code, insn, 0), field.desc.length() == 1);
    } else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
      for (FieldInsnNode array : holdersOf(new Operand(code, insn, 2))) {
        addWrite(array, new Operand(code, insn, 0), opcode != Opcodes.AASTORE);
        addDependences(array, inputsOf(new Operand(code, insn, 1)));
      }
    } else if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD) {
      for (FieldInsnNode array : holdersOf(new Operand(code, insn, 1))) {
        addDependences(array, inputsOf(new Operand(code, insn, 0)));
      }
    } else if (insn instanceof MethodInsnNode call) {
      if (call.owner.equals("java/lang/System") && call.name.equals("arraycopy")) {
        holdersOf(new Operand(code, insn, 2))
            .forEach(array -> changes.add(new Change(array, Kind.OTHER)));
      } else if (opcode != Opcodes.INVOKESTATIC && !call.name.equals("<init>")) {
        boolean hasFreshArguments =
            IntStream.range(0, ProgramCode.passedOperands(call))
                .mapToObj(depth -> producersOf(new Operand(code, call, depth)))
                .allMatch(producers -> producers.stream().allMatch(FieldChanges::isFresh));
        calls.add(new Call(call, hasFreshArguments));
      }
    }
  }

  private void addWrite(FieldInsnNode field, Operand value, boolean isNumber) {
    Set<FieldInsnNode> inputs = inputsOf(value);
    Kind kind = Kind.OTHER;
    if (isNumber && inputs.stream().anyMatch(input -> input.name.equals(field.name))) {
      kind = Kind.COUNT;
    } else if (inputs.isEmpty() && producersOf(value).stream().allMatch(FieldChanges::isFresh)) {
      kind = Kind.RESET;
    } else if (isNumber && producersOf(value).stream().allMatch(VarInsnNode.class::isInstance)) {
      kind = Kind.ARGUMENT;
    }
    changes.add(new Change(field, kind));
    addDependences(field, inputs);
  }

  private void addDependences(FieldInsnNode field, Set<FieldInsnNode> inputs) {
    inputs.forEach(input -> dependences.add(new Dependence(field, input)));
  }

  private static boolean isFresh(AbstractInsnNode producer) {
    int opcode = producer.getOpcode();
    return (opcode >= Opcodes.ACONST_NULL && opcode <= Opcodes.LDC)
        || (opcode >= Opcodes.NEW && opcode <= Opcodes.ANEWARRAY)
        || opcode == Opcodes.MULTIANEWARRAY;
  }

  private static Set<AbstractInsnNode> producersOf(Operand operand) {
    return operand.code().sources().operand(operand.user(), operand.depth());
  }

  /** Returns the fields that hold an array, or an array of which it is an element. */
  private static List<FieldInsnNode> holdersOf(Operand array) {
    List<FieldInsnNode> holders = new ArrayList<>();
    for (AbstractInsnNode producer : producersOf(array)) {
      AbstractInsnNode source = producer;
      for (int depth = 0; source != null && source.getOpcode() == Opcodes.AALOAD; depth++) {
        source = depth < 3 ? array.code().sources().onlyProducer(source, 1) : null;
      }
      if (source instanceof FieldInsnNode field && field.getOpcode() == Opcodes.GETFIELD) {
        holders.add(field);
      }
    }
    return holders;
  }

  /** Returns the fields from which the method computes an operand. */
  private static Set<FieldInsnNode> inputsOf(Operand operand) {
    Set<FieldInsnNode> inputs = new LinkedHashSet<>();
    Set<AbstractInsnNode> seen = new HashSet<>(producersOf(operand));
    List<AbstractInsnNode> open = new ArrayList<>(seen);
    while (!open.isEmpty()) {
      AbstractInsnNode producer = open.remove(open.size() - 1);
      if (producer instanceof FieldInsnNode field && field.getOpcode() == Opcodes.GETFIELD) {
        inputs.add(field);
      }
      for (int depth = 0; depth < operandsOf(producer); depth++) {
        for (AbstractInsnNode next : operand.code().sources().operand(producer, depth)) {
          if (seen.add(next)) {
            open.add(next);
          }
        }
      }
    }
    return inputs;
  }

  /** Returns how many operands go into the result of an instruction. */
  private static int operandsOf(AbstractInsnNode insn) {
    int opcode = insn.getOpcode();
    if ((opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD)
        || (opcode >= Opcodes.IADD && opcode <= Opcodes.DREM)
        || (opcode >= Opcodes.ISHL && opcode <= Opcodes.LXOR)) {
      return 2;
    } else if ((opcode >= Opcodes.INEG && opcode <= Opcodes.DNEG)
        || (opcode >= Opcodes.I2L && opcode <= Opcodes.I2S)
        || (opcode >= Opcodes.NEWARRAY && opcode <= Opcodes.ARRAYLENGTH)
        || opcode == Opcodes.CHECKCAST
        || opcode == Opcodes.GETFIELD) {
      return 1;
    } else if (insn instanceof MethodInsnNode) {
      return ProgramCode.passedOperands(insn) + (opcode == Opcodes.INVOKESTATIC ? 0 : 1);
    }
    return 0;
  }
}
