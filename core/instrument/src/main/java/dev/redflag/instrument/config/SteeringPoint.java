package dev.redflag.instrument.config;

import org.jspecify.annotations.NullMarked;

/**
 * The instructions of one source line at which {@code redflag confirm} holds threads back.
 *
 * @param member the name of the field or of the called method; empty for array elements and locks
 */
@NullMarked
public record SteeringPoint(
    String className, String method, int line, Action action, String member) {
  /** What the instruction does. */
  public enum Action {
    READ,
    WRITE,
    CALL,
    /** It takes a lock. The thread is held back after it. */
    LOCK
  }
}
