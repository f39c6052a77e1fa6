package dev.redflag.report.html;

import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.report.text.ScanText;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The outline of a test in which two threads make one call each. */
@NullMarked
final class TestOutline {
  private TestOutline() {}

  /** Returns the outline. The class is that of the variable {@code shared}, if a call needs it. */
  static String of(@Nullable String className, String call, String otherCall) {
    String instance =
        className == null
            ? ""
            : className.substring(className.lastIndexOf('.') + 1).replace('$', '.')
                + " shared = ...; // one instance for both threads\n  ";
    return """
        @Test
        void twoThreadsShareIt() throws Exception {
          %sFutureTask<Void> other = new FutureTask<>(() -> %s(...), null);
          new Thread(other).start();
          %s(...);
          other.get();
          // Assert that both calls took effect. With @Explore, this holds for many orders.
        }"""
        .formatted(instance, call, otherCall);
  }

  static String of(Candidate candidate) {
    String shared =
        candidate.accesses().stream()
            .filter(access -> !access.isEntryStatic())
            .map(access -> Frames.className(access.entry()))
            .findFirst()
            .orElse(null);
    return of(shared, call(candidate.write(), shared), call(candidate.other(), shared));
  }

  private static String call(Candidate.Use access, @Nullable String shared) {
    String name = ScanText.shortName(access.entry());
    int dot = Math.max(0, name.lastIndexOf('.'));
    if (access.isEntryStatic()) {
      return name.endsWith("<init>") ? "new " + name.substring(0, dot) : name;
    }
    return (Frames.className(access.entry()).equals(shared)
            ? "shared"
            : "((" + name.substring(0, dot) + ") ...)")
        + name.substring(dot);
  }
}
