package dev.redflag.trace.event;

import java.io.IOException;

/** Takes the events of a trace in order. */
@FunctionalInterface
public interface EventSink {
  /** Takes the next event; its names are in the trace's {@link Names} by now. */
  void accept(Event event) throws IOException;

  /**
   * Takes the declaration that the trace has the calls that take locks. It precedes the first
   * event.
   *
   * @param forPrediction whether the trace also has every access and all unobserved code
   */
  default void detail(boolean forPrediction) {}

  /** Takes the start of a call that takes a lock, or with site 0 its end. */
  default void lockCall(int thread, int site, boolean tries) {}

  /**
   * Takes a thread's entry into or return from unobserved code, with its {@code Unobserved}
   * constant.
   */
  default void unobserved(int thread, int effect) {}
}
