package dev.redflag.runtime.jdk.objects.locations;

import dev.redflag.runtime.memory.DeclaredFields;
import dev.redflag.runtime.memory.Memory;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Splits the spliterator of a stream into its parts: the spliterators of collections and arrays, in
 * the order in which the stream traverses them. Only {@code Stream.concat} yields several.
 */
@NullMarked
public final class StreamParts {
  /** More deeply nested concatenations are not followed. */
  private static final int MAX_DEPTH = 8;

  private static final Class<?> CONCAT =
      Memory.jdkClass("java.util.stream.Streams$ConcatSpliterator");
  private static final long FIRST = DeclaredFields.offset(CONCAT, "aSpliterator");
  private static final long SECOND = DeclaredFields.offset(CONCAT, "bSpliterator");

  /** The spliterator of a stream that has intermediate stages. */
  private static final Class<?> STAGES =
      Memory.jdkClass("java.util.stream.StreamSpliterators$AbstractWrappingSpliterator");

  private static final long LAST_STAGE = DeclaredFields.offset(STAGES, "ph");
  private static final long BEHIND_STAGES = DeclaredFields.offset(STAGES, "spliterator");

  private static final Class<?> BY_ITERATOR =
      Memory.jdkClass("java.util.Spliterators$IteratorSpliterator");
  private static final long ITERATOR = DeclaredFields.offset(BY_ITERATOR, "it");

  private StreamParts() {}

  /** Returns true for the spliterator of {@code Stream.concat}. */
  public static boolean isConcatenation(Object spliterator) {
    return FIRST >= 0 && SECOND >= 0 && CONCAT.isInstance(spliterator);
  }

  /**
   * Returns the parts that a traversal certainly reaches.
   *
   * @param mayStopEarly true if the traversal may skip elements
   */
  public static List<Object> of(Object spliterator, boolean mayStopEarly) {
    List<Object> parts = new ArrayList<>(2);
    add(spliterator, mayStopEarly, parts, 0);
    return parts;
  }

  private static void add(
      @Nullable Object spliterator, boolean mayStopEarly, List<Object> parts, int depth) {
    if (spliterator == null || depth > MAX_DEPTH) {
      return;
    } else if (isConcatenation(spliterator)) {
      add(Memory.U.getReference(spliterator, FIRST), mayStopEarly, parts, depth + 1);
      if (!mayStopEarly) {
        add(Memory.U.getReference(spliterator, SECOND), false, parts, depth + 1);
      }
    } else if (depth > 0
        && LAST_STAGE >= 0
        && BEHIND_STAGES >= 0
        && STAGES.isInstance(spliterator)) {
      Object stage = Memory.U.getReference(spliterator, LAST_STAGE);
      if (!StreamSources.leavesOut(stage)
          && !(mayStopEarly && StreamSources.drainsSourceFirst(stage))) {
        add(Memory.U.getReference(spliterator, BEHIND_STAGES), mayStopEarly, parts, depth + 1);
      }
    } else if (StreamSources.source(spliterator) != null) {
      parts.add(spliterator);
    }
  }

  /** Returns the iterator that a part is using, or null if it has none. */
  public static @Nullable Object iteratorOf(Object part) {
    return (ITERATOR >= 0 && BY_ITERATOR.isInstance(part))
        ? Memory.U.getReference(part, ITERATOR)
        : null;
  }
}
