package dev.redflag.agent.context;

import java.lang.StackWalker.StackFrame;
import java.util.Iterator;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The method through which a test, a request or a thread has entered main code.
 *
 * @param name empty if there is none, or if a class initializer is running, which runs only once
 * @param isInCommit whether a method named {@code commit} is running inside it
 */
@NullMarked
public record EntryMethod(String name, boolean isInCommit) {
  private static final Pattern LAMBDA = Pattern.compile("lambda\\$(.+?)\\$.*");

  /** Names the methods of main code. */
  public interface Namer {
    /** Returns null for other code. For a lambda, the method is the one that declares it. */
    @Nullable String nameOf(Class<?> type, String method);
  }

  /** Returns the outermost method of main code on this thread's stack, up to its first caller. */
  public static EntryMethod ofCurrentThread(Namer namer, Predicate<StackFrame> isCaller) {
    Predicate<StackFrame> isMain =
        frame -> namer.nameOf(frame.getDeclaringClass(), frame.getMethodName()) != null;
    return CallStack.walk(frames -> find(frames.filter(outsideAdvice(isMain)), namer, isCaller));
  }

  /**
   * Returns a filter for one stack, from its top. It drops the frames of aspects and interceptors,
   * which only pass a call on by asking a library to {@code proceed}.
   */
  public static Predicate<StackFrame> outsideAdvice(Predicate<StackFrame> isMain) {
    boolean[] isAdvice = {false};
    return frame -> {
      boolean wasAdvice = isAdvice[0];
      isAdvice[0] = frame.getMethodName().equals("proceed") && !isMain.test(frame);
      return !wasAdvice;
    };
  }

  private static EntryMethod find(
      Stream<StackFrame> frames, Namer namer, Predicate<StackFrame> isCaller) {
    String entry = "";
    boolean isInCommit = false;
    for (Iterator<StackFrame> each = frames.iterator(); each.hasNext(); ) {
      StackFrame frame = each.next();
      String method = frame.getMethodName();
      isInCommit |= method.equals("commit");
      if (!entry.isEmpty() && isCaller.test(frame)) {
        break;
      }
      String name =
          namer.nameOf(frame.getDeclaringClass(), LAMBDA.matcher(method).replaceFirst("$1"));
      if (name != null && method.equals("<clinit>")) {
        return new EntryMethod("", false);
      }
      entry = name == null ? entry : name;
    }
    return new EntryMethod(entry, isInCommit);
  }
}
