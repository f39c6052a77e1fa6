package dev.redflag.instrument.effects;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Interpreter;

/** Tracks the {@link Sources} of values. ASM's basic interpreter supplies their sizes. */
final class SourceTracker extends Interpreter<Sources> {
  private static final BasicInterpreter SIZES = new BasicInterpreter();
  private static final BasicValue ANY = BasicValue.REFERENCE_VALUE;
  private static final Sources EMPTY = Sources.of(1, List.of());
  private static final Sources[] SMALL =
      IntStream.rangeClosed(0, Byte.MAX_VALUE)
          .mapToObj(Sources::ofConstant)
          .toArray(Sources[]::new);

  private final MethodNode method;
  private final int[] stepAt;
  private int parameters;

  /** The steps whose result decides a branch. */
  final Set<Integer> tested = new HashSet<>();

  SourceTracker(MethodNode method, int[] stepAt) {
    super(Opcodes.ASM9);
    this.method = method;
    this.stepAt = stepAt;
  }

  private static @Nullable Sources of(@Nullable BasicValue type, List<Integer> ids) {
    return type == null ? null : Sources.of(type.getSize(), ids);
  }

  private List<Integer> stepOr(AbstractInsnNode insn, List<Integer> otherwise) {
    int step = stepAt[method.instructions.indexOf(insn)];
    return step < 0 ? otherwise : List.of(step);
  }

  @Override
  public @Nullable Sources newValue(@Nullable Type type) {
    return type == null ? EMPTY : of(SIZES.newValue(type), List.of(Sources.OTHER));
  }

  @Override
  public Sources newParameterValue(boolean isInstanceMethod, int local, Type type) {
    return Sources.of(type.getSize(), List.of(Sources.parameter(parameters++)));
  }

  @Override
  public @Nullable Sources newOperation(AbstractInsnNode insn) throws AnalyzerException {
    int number = StepReader.smallConstantOf(insn);
    if (number >= 0) {
      return SMALL[number];
    }
    int constant = insn.getOpcode() == Opcodes.ACONST_NULL ? Sources.NULL : Sources.CONSTANT;
    return of(SIZES.newOperation(insn), stepOr(insn, List.of(constant)));
  }

  @Override
  public Sources copyOperation(AbstractInsnNode insn, Sources value) {
    return value;
  }

  @Override
  public @Nullable Sources unaryOperation(AbstractInsnNode insn, Sources value)
      throws AnalyzerException {
    if (insn.getType() == AbstractInsnNode.JUMP_INSN) {
      tested.addAll(value.ids());
    }
    if (insn.getOpcode() >= Opcodes.I2L && insn.getOpcode() <= Opcodes.I2S) {
      return new Sources(SIZES.unaryOperation(insn, ANY).getSize(), value.ids(), value.shape());
    }
    boolean describes =
        insn.getOpcode() == Opcodes.ARRAYLENGTH || insn.getOpcode() == Opcodes.INSTANCEOF;
    return of(
        SIZES.unaryOperation(insn, ANY),
        stepOr(insn, describes ? List.of(Sources.OTHER) : value.ids()));
  }

  @Override
  public @Nullable Sources binaryOperation(AbstractInsnNode insn, Sources left, Sources right)
      throws AnalyzerException {
    List<Integer> both = left.with(right).ids();
    if (insn.getType() == AbstractInsnNode.JUMP_INSN
        && (both.contains(Sources.NULL) || both.contains(Sources.CONSTANT))) {
      tested.addAll(both);
    }
    if (insn.getOpcode() >= Opcodes.IADD && insn.getOpcode() <= Opcodes.DSUB) {
      return new Sources(left.size(), both, Sources.SUM);
    }
    return of(SIZES.binaryOperation(insn, ANY, ANY), stepOr(insn, both));
  }

  @Override
  public @Nullable Sources ternaryOperation(
      AbstractInsnNode insn, Sources array, Sources index, Sources value) {
    return null;
  }

  @Override
  public @Nullable Sources naryOperation(AbstractInsnNode insn, List<? extends Sources> values)
      throws AnalyzerException {
    if (insn instanceof MethodInsnNode call
        && call.getOpcode() == Opcodes.INVOKESTATIC
        && !values.isEmpty()
        && call.desc.endsWith(";")
        && (call.name.equals("requireNonNull") || call.name.equals("checkNotNull"))) {
      return values.get(0);
    }
    return of(SIZES.naryOperation(insn, List.of()), stepOr(insn, List.of(Sources.OTHER)));
  }

  @Override
  public void returnOperation(AbstractInsnNode insn, Sources value, Sources expected) {}

  @Override
  public Sources merge(Sources known, Sources other) {
    if (known.equals(other)) {
      return known;
    }
    // A slot that is unset on one path, or has two sizes, is dead.
    return (known.ids().isEmpty() || other.ids().isEmpty() || known.size() != other.size())
        ? EMPTY
        : known.with(other);
  }
}
