package dev.redflag.instrument.effects;

import java.util.List;
import org.objectweb.asm.Opcodes;

/**
 * An instruction that accesses, creates, passes on or locks an object.
 *
 * @param operands the values that it consumes, the receiver first
 * @param locks the indexes of the steps whose locks may be held here
 * @param isTested whether a branch compares its result with null, zero or another constant
 * @param isInLoop whether a jump backward spans it
 */
public record CodeStep(
    Kind kind,
    int opcode,
    CodeSymbol symbol,
    List<Sources> operands,
    int line,
    List<Integer> locks,
    boolean isTested,
    boolean isInLoop) {
  /** What a step does. */
  public enum Kind {
    READ,
    WRITE,
    READ_ELEMENT,
    WRITE_ELEMENT,
    CALL,
    LAMBDA,
    NEW,
    CLASS_LITERAL,
    LOCK,
    UNLOCK,
    RETURN,
    UNREACHABLE
  }

  /** Returns the last operand, which is the value that a write stores. */
  public Sources stored() {
    return operands.get(operands.size() - 1);
  }

  /** Returns true for a call that has a receiver. */
  public boolean isInstanceCall() {
    return kind == Kind.CALL && opcode != Opcodes.INVOKESTATIC;
  }
}
