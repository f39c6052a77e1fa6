package dev.redflag.cli.replay;

import dev.redflag.cli.session.Progress;
import dev.redflag.trace.event.Event;
import dev.redflag.trace.event.EventSink;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Passes the events of a trace to the selected detector and to the analyses that run beside it. */
@NullMarked
final class ReplayAnalyses implements EventSink {
  private static final int EVENTS_BETWEEN_LOOKS_AT_CLOCK = 1 << 16;

  private final Progress progress;
  private final List<EventSink> sinks = new ArrayList<>();
  private long events;

  ReplayAnalyses(Progress progress) {
    this.progress = progress;
  }

  /** Adds an analysis, which receives each event after those added before it. */
  void add(EventSink sink) {
    sinks.add(sink);
  }

  long events() {
    return events;
  }

  @Override
  public void accept(Event event) throws IOException {
    for (EventSink sink : sinks) {
      sink.accept(event);
    }
    if (++events % EVENTS_BETWEEN_LOOKS_AT_CLOCK == 0) {
      progress.tell("replayed %,d events", events);
    }
  }

  @Override
  public void detail(boolean forPrediction) {
    sinks.forEach(sink -> sink.detail(forPrediction));
  }

  @Override
  public void lockCall(int thread, int site, boolean tries) {
    sinks.forEach(sink -> sink.lockCall(thread, site, tries));
  }

  @Override
  public void unobserved(int thread, int effect) {
    sinks.forEach(sink -> sink.unobserved(thread, effect));
  }
}
