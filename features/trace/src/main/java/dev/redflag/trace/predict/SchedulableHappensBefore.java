package dev.redflag.trace.predict;

import dev.redflag.trace.event.Event;
import dev.redflag.trace.event.Names;
import dev.redflag.trace.replay.Warning;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * SHB (Mathur, Kini and Viswanathan, OOPSLA 2018): happens-before with an edge from each write to
 * its readers. It leaves out the races that are only consequences of earlier ones.
 */
@NullMarked
final class SchedulableHappensBefore extends ClockAnalysis {
  SchedulableHappensBefore(Names names, Consumer<Warning> warnings) {
    super(names, warnings);
  }

  @Override
  void access(Event.Access access) {
    LastAccesses variable = check(access, clock(access.thread()), true);
    if (access.write()) {
      variable.lastWrite = tick(access.thread());
    } else {
      join(access.thread(), variable.lastWrite);
    }
  }
}
