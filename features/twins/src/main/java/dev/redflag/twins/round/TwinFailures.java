package dev.redflag.twins.round;

import dev.redflag.text.FirstNames;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns what the two twins have thrown into the failure of their test. */
public final class TwinFailures {
  /** A failure that Redflag raises itself. Frameworks treat it like a failed assertion. */
  public static final class Stopped extends AssertionError {
    private static final long serialVersionUID = 1L;

    public Stopped(String message, @Nullable Throwable cause) {
      super(message, cause);
    }

    @Override
    @SuppressWarnings("OverrideThrowableToString") // The name of this class would help no user.
    public String toString() {
      return String.valueOf(getMessage());
    }
  }

  private TwinFailures() {}

  /** Returns true if a test's own check has failed. */
  static boolean isAssertion(Throwable failure) {
    return failure instanceof AssertionError && !(failure instanceof Stopped);
  }

  /** Returns the failure that counts, if any. */
  static @Nullable Throwable of(Twin first, Twin second, boolean hasOneFixture) {
    // A stand-in runs outside the framework, which judges the same exception of the first twin.
    Throwable thrown = first.thrown;
    boolean isJudged =
        hasOneFixture && thrown != null && thrown.getClass().isInstance(second.failure);
    return worse(
        withoutUnusedStubs(first.failure), isJudged ? null : withoutUnusedStubs(second.failure));
  }

  /** A shared cache asks the mock of only one twin. */
  private static @Nullable Throwable withoutUnusedStubs(@Nullable Throwable failure) {
    return (failure != null
            && failure.getClass().getSimpleName().equals("UnnecessaryStubbingException"))
        ? null
        : failure;
  }

  /** Returns the first failure, unless it only skips the test and the second does not. */
  public static @Nullable Throwable worse(@Nullable Throwable one, @Nullable Throwable other) {
    return (one == null || (other != null && isSkip(one))) ? other : one;
  }

  private static boolean isSkip(Throwable failure) {
    return failure
        .getClass()
        .getSimpleName()
        .matches("(TestAborted|AssumptionViolated|Skip)Exception");
  }

  static Throwable explain(Throwable failure, List<String> replacedClasses, boolean hasOneFixture) {
    if (isSkip(failure) || (replacedClasses.isEmpty() && !hasOneFixture)) {
      return failure;
    }
    String cause =
        hasOneFixture
            ? "the set-up cannot run twice, so both used the fixture of the first."
            : "Redflag replaced one twin's instance of "
                + FirstNames.of(replacedClasses)
                + " with the other's, because it is meant to be shared.";
    AssertionError explained =
        new AssertionError(failure + "\nThis failure may come from the twins: " + cause, failure);
    explained.setStackTrace(failure.getStackTrace());
    return explained;
  }
}
