package dev.redflag.runtime.thread;

import dev.redflag.runtime.memory.Memory;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Examines the classes of a stack trace without resolving its frames, which is far more expensive.
 * HotSpot holds those classes in nested arrays.
 */
@NullMarked
public final class TraceLoaders {
  private static final long BACKTRACE = Memory.offset(Throwable.class, "backtrace");

  /** The loaders that live as long as the program runs. Replaced, but never changed. */
  private static volatile List<WeakReference<ClassLoader>> lasting =
      List.of(
          new WeakReference<>(ClassLoader.getPlatformClassLoader()),
          new WeakReference<>(ClassLoader.getSystemClassLoader()));

  private TraceLoaders() {}

  /** Notes that the loaders of the caller's frames last, as those of a test runner do. */
  public static void addCallers() {
    Object frames = Memory.U.getReference(new CallChain(), BACKTRACE);
    for (ClassLoader loader = findDroppable(frames);
        loader != null;
        loader = findDroppable(frames)) {
      List<WeakReference<ClassLoader>> more = new ArrayList<>(lasting);
      more.add(new WeakReference<>(loader));
      lasting = more;
    }
  }

  /** Returns true if a stack trace has a frame of a loader that may be dropped. */
  static boolean holdsDroppable(CallChain trace) {
    return findDroppable(Memory.U.getReference(trace, BACKTRACE)) != null;
  }

  /**
   * Returns the class of the first frame outside the runtime and one other class, if there is one.
   */
  public static @Nullable Class<?> findCaller(CallChain trace, String skipped) {
    return findCaller(Memory.U.getReference(trace, BACKTRACE), skipped);
  }

  private static @Nullable Class<?> findCaller(@Nullable Object part, String skipped) {
    if (part instanceof Class<?> type) {
      return OwnPackages.isRuntime(type.getName()) || type.getName().equals(skipped) ? null : type;
    }
    if (part instanceof Object[] parts) {
      for (Object each : parts) {
        Class<?> found = findCaller(each, skipped);
        if (found != null) {
          return found;
        }
      }
    }
    return null;
  }

  private static @Nullable ClassLoader findDroppable(@Nullable Object part) {
    if (part instanceof Class<?> type) {
      ClassLoader loader = type.getClassLoader();
      return loader == null || lasts(loader) ? null : loader;
    }
    if (part instanceof Object[] parts) {
      for (Object each : parts) {
        ClassLoader found = findDroppable(each);
        if (found != null) {
          return found;
        }
      }
    }
    return null;
  }

  private static boolean lasts(ClassLoader loader) {
    for (WeakReference<ClassLoader> known : lasting) {
      if (known.refersTo(loader)) {
        return true;
      }
    }
    return false;
  }
}
