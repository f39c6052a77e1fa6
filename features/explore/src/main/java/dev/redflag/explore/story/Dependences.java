package dev.redflag.explore.story;

import dev.redflag.explore.runtime.schedule.Trace;
import dev.redflag.explore.story.Episodes.Episode;
import dev.redflag.runtime.mode.replay.Operation;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the episodes of other threads that have changed what the episodes of a story use. */
final class Dependences {
  /** Stands for the file system, whose operations name no object. */
  private static final Object FILES = new Object();

  private static final Pattern FILE_CALL =
      Pattern.compile(
          "(Files?|FileChannel|RandomAccessFile|File(In|Out)putStream|File(Read|Writ)er)\\..*");
  private static final Pattern REMOVAL = Pattern.compile("delete.*|move|renameTo|truncate");

  /** How many of the last episodes of a thread are followed, although they may not be shown. */
  private static final int RECENT = 3;

  private static final int MAX_ADDED = 8;

  private final Trace trace;
  private final List<Episode> episodes;

  Dependences(Trace trace, List<Episode> episodes) {
    this.trace = trace;
    this.episodes = episodes;
  }

  /**
   * Adds, for each thread that is not shown, the last episode that has changed what a shown one
   * uses. That episode's own dependences count too.
   */
  void addTo(BitSet shown) {
    Set<String> threads =
        shown.stream()
            .mapToObj(i -> episodes.get(i).thread())
            .collect(Collectors.toCollection(HashSet::new));
    Set<Object> used = Collections.newSetFromMap(new IdentityHashMap<>());
    Map<String, Integer> followed = new HashMap<>();
    boolean hasRemoval = false;
    for (int i = episodes.size() - 1, added = 0; i >= 0 && added < MAX_ADDED; i--) {
      Episode episode = episodes.get(i);
      boolean removes = !hasRemoval && used.contains(FILES) && removesFile(episode);
      if (!shown.get(i)
          && (removes || (!threads.contains(episode.thread()) && changes(episode, used)))) {
        shown.set(i);
        threads.add(episode.thread());
        added++;
      }
      hasRemoval |= removes;
      if (shown.get(i)
          || (threads.contains(episode.thread())
              && followed.merge(episode.thread(), 1, Integer::sum) <= RECENT)) {
        stepsOf(episode).mapToObj(this::resourceOf).filter(Objects::nonNull).forEach(used::add);
      }
    }
  }

  private static IntStream stepsOf(Episode episode) {
    return IntStream.range(episode.first(), episode.end());
  }

  private boolean changes(Episode episode, Set<Object> used) {
    return stepsOf(episode)
        .anyMatch(
            step -> !trace.steps().get(step).point().reads && used.contains(resourceOf(step)));
  }

  /** The last change of any file is rarely the one that matters, but a removal often is. */
  private boolean removesFile(Episode episode) {
    return stepsOf(episode)
        .anyMatch(
            step ->
                resourceOf(step) == FILES
                    && REMOVAL.matcher(trace.steps().get(step).point().method).matches());
  }

  private @Nullable Object resourceOf(int index) {
    var step = trace.steps().get(index);
    if (!step.isAtPoint()) {
      return null;
    }
    return (step.operation() == Operation.CALL && FILE_CALL.matcher(step.point().subject).matches())
        ? FILES
        : trace.target(index);
  }
}
