package dev.redflag.report.text;

import dev.redflag.analysis.run.Sharing;
import dev.redflag.text.Plural;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The sentences about what several threads have used. */
@NullMarked
public final class SharingText {
  private SharingText() {}

  /** Returns the console's line for a run with tests, and otherwise nothing. */
  public static String line(@Nullable Sharing sharing) {
    return (sharing == null || sharing.tests() == 0) ? "" : "Redflag: " + of(sharing) + "\n";
  }

  /** Returns the sentences about the tests and the classes of a run. */
  public static String of(@Nullable Sharing sharing) {
    if (sharing == null) {
      return "This run did not record which classes were shared.";
    }
    String tests =
        sharing.tests() == 0
            ? ""
            : sharing.concurrentTests()
                + " of "
                + Plural.of(sharing.tests(), "test")
                + " used a second thread. ";
    if (sharing.unknown() != null && sharing.classes().isEmpty()) {
      return tests + "Which classes were shared is not known, because " + sharing.unknown() + ".";
    }
    return tests
        + ofClasses(sharing)
        + (sharing.unknown() == null
            ? ""
            : " Some JVMs are left out, because " + sharing.unknown() + ".");
  }

  private static String ofClasses(Sharing sharing) {
    long total = sharing.classes().stream().filter(Sharing.ProjectClass::synchronizes).count();
    int untested = sharing.untested().size();
    if (sharing.classes().isEmpty()) {
      return "No class of the project is known; name its jars in the option project-code.";
    } else if (total == 0) {
      return "No class of the project synchronizes.";
    }
    return untested
        + " of "
        + total
        + (total == 1 ? " class that synchronizes " : " classes that synchronize ")
        + (untested == 1 ? "was" : "were")
        + " never shared.";
  }
}
