package dev.redflag.agent.context;

import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The frames of the current thread, from the caller of this class outward. */
@NullMarked
public final class CallStack {
  private static final StackWalker WALKER =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  private CallStack() {}

  /** Applies a function to the frames, without those of reflection. */
  public static <T> T walk(Function<Stream<StackFrame>, T> function) {
    return WALKER.walk(
        frames ->
            function.apply(
                frames.dropWhile(frame -> frame.getDeclaringClass() == CallStack.class)));
  }

  public static boolean contains(Predicate<StackFrame> wanted) {
    return walk(frames -> frames.anyMatch(wanted));
  }

  /** Returns true for the frame of a class initializer. */
  public static boolean isInitializer(StackFrame frame) {
    return frame.getMethodName().equals("<clinit>");
  }

  /** Returns the frames as a stack trace shows them, including those of reflection. */
  public static List<StackTraceElement> trace() {
    List<StackTraceElement> all = List.of(new Throwable().getStackTrace());
    return all.subList(1, all.size());
  }
}
