package dev.redflag.runtime.jdk.objects.calls;

import static dev.redflag.runtime.jdk.objects.locations.StateChecks.OPEN;

import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.jdk.objects.locations.StreamParts;
import dev.redflag.runtime.jdk.objects.locations.StreamSources;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Checks the terminal operation of a stream as a read of the stream's source. */
@NullMarked
public final class StreamCalls {
  private StreamCalls() {}

  /**
   * Runs before a call that traverses a stream.
   *
   * @param mayStopEarly true if the call may skip elements; only the structure counts as read then
   */
  public static void beforeTraversal(@Nullable Object stream, boolean mayStopEarly, int site) {
    if (!StateChecks.ON || stream == null || site == 0) {
      return;
    }
    ThreadState t = Threads.current();
    if (t.inRuntime) {
      return;
    }
    try {
      Object spliterator = StreamSources.spliterator(stream);
      if (spliterator == null) {
        return;
      }
      boolean skips = mayStopEarly || StreamSources.leavesOut(stream);
      if (!StreamParts.isConcatenation(spliterator)) {
        readPart(t, spliterator, skips, site);
        return;
      }
      for (Object part : StreamParts.of(spliterator, skips)) {
        readPart(t, part, skips, site);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  private static void readPart(ThreadState t, Object spliterator, boolean skips, int site) {
    Object source = StreamSources.source(spliterator);
    if (source != null) {
      boolean structureOnly = skips || !StreamSources.showsValues(spliterator);
      int from = structureOnly ? 0 : StreamSources.from(spliterator);
      int to = structureOnly ? 0 : StreamSources.to(spliterator, OPEN);
      read(t, spliterator, source, from, to, site);
    }
  }

  /** Checks a read of the structure of a stream's source, and of a range of its elements. */
  static void read(ThreadState t, Object spliterator, Object source, int from, int to, int site) {
    if (source.getClass().getClassLoader() != null && StreamSources.isByIterator(spliterator)) {
      // The stream calls methods that the program may override, as a JDK method does on an
      // argument.
      ArgumentEffects.access(t, source, false, from, to, site);
    } else {
      Views.accessTargetElements(t, source, false, from, to, site);
    }
  }
}
