package dev.redflag.report.text;

import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.run.Sharing;
import dev.redflag.analysis.run.Twinning;
import dev.redflag.analysis.scan.Scan;
import dev.redflag.text.FirstNames;
import dev.redflag.text.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The sentences about what several threads have used. */
@NullMarked
public final class SharingText {
  private SharingText() {}

  /** Returns the console's lines for a run with tests, and otherwise nothing. */
  public static String line(@Nullable Sharing sharing, @Nullable Scan scan) {
    if (sharing == null) {
      return "";
    }
    List<String> lines = new ArrayList<>();
    Twinning twins = sharing.twins();
    if (twins != null && twins.all()) {
      List<String> untested = sharing.untested().stream().map(Sharing.ProjectClass::name).toList();
      lines.add(TwinsText.of(twins));
      if (!twins.failedAssertions().isEmpty()) {
        lines.add(TwinsText.ofFailedAssertions(twins));
      }
      lines.add(
          ((untested.isEmpty() ? "" : ofClasses(sharing))
                  + TwinsText.adviseSharing(twins, untested))
              .strip());
    } else {
      lines.add(sharing.tests() > 0 ? of(sharing) : "");
      boolean suggests = sharing.tests() > 0 && !sharing.untested().isEmpty();
      lines.add(
          ((twins == null ? "" : TwinsText.of(twins))
                  + (suggests ? " " + suggestTwins(sharing.untested()) : ""))
              .strip());
    }
    lines.set(0, (lines.get(0) + ScanText.proofs(scan)).strip());
    lines.removeIf(String::isEmpty);
    return lines.stream().map(line -> "Redflag: " + line + "\n").collect(Collectors.joining());
  }

  /** A class that changes its state without synchronizing is named first. */
  private static String suggestTwins(List<Sharing.ProjectClass> untested) {
    List<String> names =
        untested.stream()
            .sorted(Comparator.comparing(Sharing.ProjectClass::synchronizes))
            .map(type -> type.name().substring(type.name().lastIndexOf('.') + 1))
            .toList();
    return "To check "
        + Printable.of(FirstNames.of(names))
        + " with the existing tests, run them as twins: "
        + OptionStyle.CURRENT.twins
        + ".";
  }

  /** Returns the sentences about the tests and the classes of a run. */
  public static String of(@Nullable Sharing sharing) {
    String tests =
        (sharing == null || sharing.tests() == 0)
            ? ""
            : sharing.concurrentTests()
                + " of "
                + Plural.of(sharing.tests(), "test")
                + " used a second thread. ";
    return tests + withoutTests(sharing);
  }

  /** Returns the sentences about the classes of a run. */
  public static String withoutTests(@Nullable Sharing sharing) {
    if (sharing == null) {
      return "This run did not record which classes were shared.";
    } else if (sharing.unknown() != null && sharing.classes().isEmpty()) {
      return "Which classes were shared is not known, because " + sharing.unknown() + ".";
    }
    return ofClasses(sharing)
        + (sharing.unknown() == null
            ? ""
            : " Some JVMs are left out, because " + sharing.unknown() + ".");
  }

  private static String ofClasses(Sharing sharing) {
    long total =
        sharing.classes().stream().filter(Sharing.ProjectClass::isForSeveralThreads).count();
    boolean allSynchronize =
        sharing.classes().stream().filter(Sharing.ProjectClass::synchronizes).count() == total;
    String one = allSynchronize ? "that synchronizes " : "written for several threads ";
    String many = allSynchronize ? "that synchronize " : one;
    int untested = sharing.untested().size();
    if (sharing.classes().isEmpty()) {
      return "No class of the project is known; name its jars in the option project-code.";
    } else if (total == 0) {
      return "No class of the project synchronizes.";
    }
    return untested
        + " of "
        + total
        + (total == 1 ? " class " + one : " classes " + many)
        + (untested == 1 || total == 1 ? "was" : "were")
        + " never shared.";
  }
}
