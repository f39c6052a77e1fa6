package dev.redflag.scan.code;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.CodeSymbol;
import dev.redflag.instrument.effects.Sources;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodNode;

/** A method of the scanned code. */
public final class ScannedMethod extends Declaration {
  public final ScannedClass owner;
  public final CodeSymbol symbol;
  public final List<CodeStep> steps;

  /** The number of parameters, including the receiver. */
  public final int arity;

  private final BitSet switches = new BitSet(0);
  private @Nullable Map<List<Object>, BitSet> skipped;

  ScannedMethod(ScannedClass owner, MethodNode node, List<CodeStep> steps) {
    super(node.name, node.access, node.visibleAnnotations, node.invisibleAnnotations);
    this.owner = owner;
    this.symbol = new CodeSymbol(owner.name, name, node.desc);
    this.steps = steps;
    this.arity = Type.getArgumentCount(node.desc) + (is(Opcodes.ACC_STATIC) ? 0 : 1);
    ParameterTests.in(node).keySet().forEach(switches::set);
    Type[] types = Type.getArgumentTypes(node.desc);
    for (int i = 0; i < types.length; i++) {
      if (types[i].equals(Type.BOOLEAN_TYPE)) {
        switches.set(arity - types.length + i);
      }
    }
  }

  /** Returns true if a constant value of a parameter may decide a branch, here or in a callee. */
  public boolean isSwitch(int parameter) {
    return switches.get(parameter);
  }

  /**
   * Returns the steps that do not run for a constant argument.
   *
   * @param value a number, which is 0 for false and null, or the symbol of an enum constant
   */
  public BitSet stepsSkippedIf(int parameter, Object value, ScannedCode code) {
    if (skipped == null) {
      skipped = new HashMap<>();
    }
    Predicate<Object> isConstant =
        other ->
            !(other instanceof CodeSymbol named)
                || Stream.ofNullable(code.field(named))
                    .anyMatch(field -> field.is(Opcodes.ACC_ENUM));
    return skipped.computeIfAbsent(
        List.of(parameter, value),
        key ->
            ParameterTests.skippedSteps(
                owner.name, owner.codeOf(this), parameter, value, isConstant));
  }

  /** Returns true for a constructor or a static initializer. */
  public boolean isInitializer() {
    return name.startsWith("<");
  }

  /** Returns true for an instance method that takes a lock itself. */
  public boolean locks() {
    return !is(Opcodes.ACC_STATIC)
        && (is(Opcodes.ACC_SYNCHRONIZED)
            || steps.stream().anyMatch(step -> step.kind() == CodeStep.Kind.LOCK));
  }

  /** Returns the index of a step. Two steps of one line can be equal. */
  @SuppressWarnings("ReferenceEquality")
  public int indexOf(CodeStep step) {
    int index = 0;
    while (steps.get(index) != step) {
      index++;
    }
    return index;
  }

  /** Returns the steps that may produce a value. */
  public List<CodeStep> producers(Sources value) {
    return value.ids().stream().filter(id -> id >= 0).map(steps::get).toList();
  }

  /** Returns true if a write stores a value that is computed from the field's previous one. */
  public boolean updates(CodeStep write) {
    return producers(write.stored()).stream()
        .anyMatch(
            step ->
                step.symbol().equals(write.symbol())
                    || (step.kind() == CodeStep.Kind.CALL
                        && step.operands().stream()
                            .flatMap(operand -> producers(operand).stream())
                            .anyMatch(read -> read.symbol().equals(write.symbol()))));
  }

  /**
   * Returns true if a write sets a field that the method has tested, as lazy initialization does.
   */
  public boolean initializes(CodeStep write) {
    return steps.subList(0, indexOf(write)).stream()
            .anyMatch(step -> step.isTested() && step.symbol().equals(write.symbol()))
        && !write.stored().ids().equals(List.of(Sources.NULL))
        && !updates(write);
  }

  /** Returns the index of the parameter that this constructor stores in a field, or -1. */
  public int parameterIn(ScannedField field) {
    for (CodeStep step : steps) {
      if (step.kind() == CodeStep.Kind.WRITE && step.symbol().equals(field.symbol)) {
        return step.stored().ids().size() == 1 ? Sources.parameter(step.stored().ids().get(0)) : -1;
      }
    }
    return -1;
  }

  /** Returns true for a call inside a block that is synchronized on the same variable. */
  boolean locksReceiverOf(CodeStep call) {
    return call.isInstanceCall()
        && !call.locks().isEmpty()
        && call.locks().stream()
            .anyMatch(lock -> steps.get(lock).operands().equals(call.operands().subList(0, 1)));
  }

  /** Returns the stack frame of a step. A class file may have names that no frame can hold. */
  public String frame(CodeStep step) {
    return toString().replace('(', '?')
        + "("
        + owner.sourceFile
        + (step.line() > 0 ? ":" + step.line() : "")
        + ")";
  }

  @Override
  public String toString() {
    return owner + "." + name;
  }
}
