package dev.redflag.explore.story;

import dev.redflag.analysis.finding.Frames;
import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.schedule.Ending;
import dev.redflag.explore.runtime.schedule.Ending.Stuck;
import dev.redflag.report.text.FailureText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows the steps around a decisive switch inside a library, which a story folds into one call. */
final class LibrarySteps {
  private static final int MAX_SWITCHES = 2;
  private static final int MAX_OF_OTHERS = 4;

  private LibrarySteps() {}

  /**
   * Returns a heading and one line for each step, or nothing unless a switch is in a library and
   * the steps of two threads are known.
   *
   * @param hang its threads wait at steps that the trace does not have
   */
  static List<String> linesOf(
      List<Interruption> interruptions, Ending.@Nullable Hang hang, ThreadNames names) {
    List<Interruption> inside =
        interruptions.stream().filter(LibrarySteps::isInside).limit(MAX_SWITCHES).toList();
    SortedSet<Integer> shown = new TreeSet<>();
    inside.forEach(interruption -> shown.addAll(select(interruption)));
    List<Line> lines = new ArrayList<>();
    for (int index : shown) {
      Decision step = inside.get(0).step(index);
      String value = inside.get(0).trace().value(index);
      lines.add(new Line(step.thread(), step.point().location, Story.operationOf(step), value));
    }
    if (hang != null && !lines.isEmpty()) {
      String preempted = lines.get(0).thread();
      hang.threads().stream()
          .sorted(Comparator.comparing(thread -> thread.step().thread().equals(preempted)))
          .limit(MAX_OF_OTHERS)
          .forEach(thread -> addWait(thread, lines));
    }
    return lines.stream().map(Line::thread).distinct().count() < 2
        ? List.of()
        : Stream.concat(
                Stream.of("Inside the library, the failure depends on the order of these steps:"),
                lines.stream().map(line -> line.text(names)))
            .toList();
  }

  private record Line(String thread, String location, String action, @Nullable String value) {
    String text(ThreadNames names) {
      return "    " + names.quoted(thread) + ": " + FailureText.stepOf(location, action, value);
    }
  }

  /** Adds the library's initializers that a thread runs, which have no steps, and its wait. */
  private static void addWait(Stuck thread, List<Line> lines) {
    List<String> frames =
        Diagnosis.framesOf(thread.stack()).stream()
            .filter(frame -> !Frames.isJdk(frame))
            .takeWhile(frame -> !ProjectCode.containsFrame(frame))
            .toList();
    String id = thread.step().thread();
    for (int i = frames.size() - 1; i > 0; i--) {
      if (Frames.method(frames.get(i)).endsWith(".<clinit>")) {
        lines.add(new Line(id, frames.get(i), "initializes its class", null));
      }
    }
    if (!frames.isEmpty()) {
      lines.add(new Line(id, frames.get(0), "waits", null));
    }
  }

  private static boolean isInside(Interruption at) {
    return !at.before().isEmpty()
        && isInLibrary(at.step(at.before().get(at.before().size() - 1)))
        && at.after().stream()
            .limit(1)
            .map(at::step)
            .allMatch(next -> isInLibrary(next) && !next.entersCall());
  }

  /** The points that stand for code of the JDK have no location. */
  private static boolean isInLibrary(Decision step) {
    return !step.point().project && step.point().location.length() > 2;
  }

  private static List<Integer> select(Interruption at) {
    List<Integer> own =
        Stream.concat(at.before().stream(), at.after().stream())
            .filter(i -> isInLibrary(at.step(i)))
            .toList();
    List<Integer> others =
        own.stream().flatMap(i -> at.conflictsWith(i).stream()).distinct().sorted().toList();
    return Stream.concat(
            own.stream(),
            (others.isEmpty() ? at.between() : others)
                .stream()
                    .filter(
                        i ->
                            isInLibrary(at.step(i))
                                || (others.contains(i) && at.step(i).point().project))
                    .limit(MAX_OF_OTHERS))
        .toList();
  }
}
