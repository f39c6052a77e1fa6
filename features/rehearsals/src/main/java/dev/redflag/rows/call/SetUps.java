package dev.redflag.rows.call;

import dev.redflag.agent.context.CallStack;
import dev.redflag.twins.shared.CodeRoles;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes the set-up and tear-down of a test. They stand for the start and the end of the
 * application.
 */
final class SetUps {
  private static final Pattern ANNOTATION = Pattern.compile("(Before|After)(Each|Method)?");

  /** The fixtures of JUnit 3 and Spock, and the methods of extensions and rules. */
  private static final Pattern NAME =
      Pattern.compile("set[uU]p|tearDown|cleanup|(before|after)(Each)?");

  private SetUps() {}

  /** Returns true if the test's framework has called such a method in the current thread. */
  static boolean isRunning(CodeRoles roles) {
    // Only the outermost method counts, because a test may call a helper of any name.
    return CallStack.walk(
            frames ->
                frames
                    .filter(frame -> roles.isTest(frame.getClassName()))
                    .reduce((inner, outer) -> outer))
        .filter(SetUps::isSetUp)
        .isPresent();
  }

  private static boolean isSetUp(StackWalker.StackFrame frame) {
    return NAME.matcher(frame.getMethodName()).matches()
        || Stream.of(frame.getDeclaringClass().getDeclaredMethods())
            .filter(method -> method.getName().equals(frame.getMethodName()))
            .flatMap(method -> Stream.of(method.getAnnotations()))
            .anyMatch(mark -> ANNOTATION.matcher(mark.annotationType().getSimpleName()).matches());
  }
}
