package dev.redflag.explore.runtime.schedule;

import dev.redflag.explore.runtime.memory.Access;
import dev.redflag.runtime.mode.replay.StaleChoice;
import org.jspecify.annotations.Nullable;

/**
 * A read of a schedule that has returned an older value.
 *
 * @param step the index of its step
 * @param value the value that it returned, if a report can show it
 * @param missed the latest write of the variable
 * @param missedValue the value of that write, if a report can show it
 * @param cause a later write of the same writer that the thread has read, if there is one
 */
public record StaleRead(
    int step,
    StaleChoice choice,
    Access read,
    @Nullable Object value,
    Access missed,
    @Nullable Object missedValue,
    @Nullable Message cause) {
  /** A write, and a read of it in another thread. */
  public record Message(Access write, Access read) {}
}
