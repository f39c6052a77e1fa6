package dev.redflag.explore.story;

import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.report.text.FailureText;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Shows the steps around a decisive switch inside a library, which a story folds into one call. */
final class LibrarySteps {
  private static final int MAX_SWITCHES = 2;
  private static final int MAX_OF_OTHERS = 4;

  private LibrarySteps() {}

  /** Returns a heading and one line for each step, or nothing if no switch is in a library. */
  static List<String> linesOf(List<Interruption> interruptions, ThreadNames names) {
    List<Interruption> inside =
        interruptions.stream().filter(LibrarySteps::isInside).limit(MAX_SWITCHES).toList();
    SortedSet<Integer> shown = new TreeSet<>();
    inside.forEach(interruption -> shown.addAll(select(interruption)));
    List<String> lines = new ArrayList<>();
    for (int index : shown) {
      Decision step = inside.get(0).step(index);
      lines.add(
          "    "
              + names.quoted(step.thread())
              + ": "
              + FailureText.stepOf(
                  step.point().location,
                  Story.operationOf(step),
                  inside.get(0).trace().value(index)));
    }
    if (!lines.isEmpty()) {
      lines.add(0, "Inside the library, the failure depends on the order of these steps:");
    }
    return lines;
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
                .stream().filter(i -> isInLibrary(at.step(i))).limit(MAX_OF_OTHERS))
        .toList();
  }
}
