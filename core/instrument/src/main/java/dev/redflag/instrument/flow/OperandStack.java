package dev.redflag.instrument.flow;

import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.Value;

/** The abstract values on the operand stack before one instruction. It is immutable. */
@NullMarked
public final class OperandStack<V extends Value> {
  private final Object[] values;

  OperandStack(Frame<V> frame) {
    values = new Object[frame.getStackSize()];
    for (int i = 0; i < values.length; i++) {
      values[i] = frame.getStack(i);
    }
  }

  /** Returns the number of values. A {@code long} or {@code double} is one value. */
  public int size() {
    return values.length;
  }

  /** Returns the value at a depth. The top of the stack has depth 1. */
  @SuppressWarnings("unchecked") // The constructor stores only values of type V.
  public V peek(int depth) {
    return (V) values[values.length - depth];
  }
}
