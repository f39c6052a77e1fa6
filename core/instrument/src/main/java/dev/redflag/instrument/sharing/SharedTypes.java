package dev.redflag.instrument.sharing;

import dev.redflag.runtime.thread.Prefixes;
import java.util.Set;
import org.objectweb.asm.Opcodes;

/** Recognizes the types and the accesses that are meant for several threads. */
final class SharedTypes {
  private static final String PACKAGE = "java/util/concurrent/";

  private static final Prefixes CONCURRENT =
      Prefixes.of(
          PACKAGE + "atomic/",
          PACKAGE + "locks/",
          PACKAGE + "Concurrent",
          PACKAGE + "CopyOnWrite",
          PACKAGE + "Semaphore",
          PACKAGE + "CountDownLatch",
          PACKAGE + "CyclicBarrier",
          PACKAGE + "Phaser",
          PACKAGE + "Exchanger",
          "kotlinx/coroutines/sync/");

  private static final Set<String> COLLECTIONS =
      Set.of(
          "Ljava/util/Map;",
          "Ljava/util/Set;",
          "Ljava/util/List;",
          "Ljava/util/Queue;",
          "Ljava/util/Deque;",
          "Ljava/util/Collection;");

  private SharedTypes() {}

  /**
   * Returns true for the internal name of a lock, an atomic variable or a concurrent collection.
   */
  static boolean isConcurrent(String type) {
    return CONCURRENT.match(type)
        || (type.startsWith(PACKAGE) && (type.endsWith("Queue") || type.endsWith("Deque")));
  }

  /** Returns true for the descriptor of such a type, or of an array of it. */
  static boolean holdsConcurrent(String descriptor) {
    return descriptor.endsWith(";")
        && isConcurrent(descriptor.substring(descriptor.indexOf('L') + 1, descriptor.length() - 1));
  }

  /** Returns true if a call returns or initializes a new concurrent object. */
  static boolean creates(String owner, String method) {
    return owner.equals("java/util/Collections")
        ? method.startsWith("synchronized")
        : (isConcurrent(owner) && (method.equals("<init>") || method.equals("newKeySet")));
  }

  /** Returns true if the code of a class accesses what may be the shared state of another one. */
  static boolean isStateOfOther(
      String accessor, int opcode, String owner, String name, String descriptor) {
    if (owner.equals(accessor) || owner.startsWith("java/") || name.indexOf('$') >= 0) {
      return false;
    }
    return (opcode == Opcodes.GETSTATIC && mayHoldConcurrent(descriptor))
        || (opcode == Opcodes.GETFIELD
            && (mayHoldConcurrent(descriptor) || accessor.startsWith(owner + '$')));
  }

  /**
   * Returns true for the descriptor of a concurrent type, or of an interface that one implements.
   */
  static boolean mayHoldConcurrent(String descriptor) {
    return holdsConcurrent(descriptor) || COLLECTIONS.contains(descriptor);
  }
}
