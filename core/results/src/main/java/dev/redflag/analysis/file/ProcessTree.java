package dev.redflag.analysis.file;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Ends the processes that Redflag has started. */
@NullMarked
public final class ProcessTree {
  private ProcessTree() {}

  /**
   * Kills a process and its descendants, and returns those that were signalled. It does not wait.
   */
  public static List<ProcessHandle> kill(ProcessHandle root) {
    // The list comes first, because the descendants of a dead process cannot be found.
    List<ProcessHandle> tree = Stream.concat(Stream.of(root), root.descendants()).toList();
    return tree.stream().filter(ProcessHandle::destroyForcibly).toList();
  }
}
