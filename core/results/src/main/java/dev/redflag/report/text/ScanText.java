package dev.redflag.report.text;

import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.finding.Candidate.Trait;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.scan.Scan;
import dev.redflag.text.FirstNames;
import dev.redflag.text.Plural;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The text about the candidates of a scan. It never calls one a race. */
@NullMarked
public final class ScanText {
  private static final int SKIPPED_SHOWN = 10;

  private static final String MISSES =
      "the scan misses most races, because it sees only code that shows a sign of sharing. In libraries, it names about one in four of the fields that were later made thread-safe.";

  private ScanText() {}

  /** Returns the likely candidates, or all open ones, and the remarks; nothing without a scan. */
  public static String of(@Nullable Scan scan, boolean all) {
    if (scan == null) {
      return "";
    }
    StringBuilder out = new StringBuilder();
    Scan.Since since = scan.since();
    List<Candidate> shown = (all || since != null) ? scan.open() : scan.likely();
    for (int i = 0; i < shown.size(); i++) {
      Candidate candidate = shown.get(i);
      String heading = "Candidate " + (i + 1) + ": " + title(candidate);
      out.append(ResultText.of(heading, describe(candidate))).append('\n');
    }
    List<String> lines = new ArrayList<>();
    remarks(scan, all ? Integer.MAX_VALUE : SKIPPED_SHOWN)
        .forEach(remark -> lines.add("Redflag: " + remark));
    int others = scan.open().size() - shown.size();
    if (others > 0) {
      lines.add(
          "Redflag: "
              + Plural.of(shown.size(), "likely candidate")
              + " shown. The reports and the option verbose also have "
              + Plural.of(others, "less likely one")
              + ".");
    }
    return out + ResultText.join(lines);
  }

  static Description describe(Candidate candidate) {
    List<String> facts = new ArrayList<>();
    if (candidate.sharedThrough().size() > 1) {
      facts.add("Shared through: " + String.join(" -> ", candidate.sharedThrough()));
    }
    facts.add("Why: " + candidate.reason() + ".");
    return new Description(
        candidate,
        "Candidate: " + title(candidate),
        "candidate",
        candidate.variable(),
        "Candidate " + title(candidate),
        candidate.pattern().key(),
        candidate.reason(),
        facts,
        List.of(
            Description.Paragraph.of(List.of("Fix: " + candidate.fix() + ".", status(candidate)))));
  }

  /** Returns sentences that name what was left out, up to a number, and then the totals. */
  public static List<String> remarks(Scan scan, int most) {
    List<String> lines = new ArrayList<>();
    scan.skipped().stream().limit(most).forEach(what -> lines.add("skipped " + what + "."));
    if (!scan.limited().isEmpty()) {
      lines.add(
          "the scan reached its limit of distinct calls for "
              + Plural.of(scan.limited().size(), "method")
              + ": "
              + FirstNames.of(scan.limited()));
    }
    Scan.Since since = scan.since();
    if (since != null) {
      lines.add(
          "only the change since "
              + since.revision()
              + " is listed."
              + (since.older().isEmpty()
                  ? ""
                  : " The base already has "
                      + Plural.of(since.older().size(), "likely candidate")
                      + ": "
                      + FirstNames.of(since.older())));
    }
    int open = scan.open().size();
    lines.add(
        Plural.of(open, "candidate")
            + " ("
            + (scan.candidates().size() - open)
            + " suppressed) in "
            + Plural.of(scan.classes(), "class")
            + (scan.skipped().isEmpty() ? "." : "; " + scan.skipped().size() + " skipped."));
    if (open == 0) {
      lines.add(MISSES);
    }
    return lines;
  }

  /** Returns why a gate cannot pass although it has no candidate, or null if it can. */
  public static @Nullable String unchecked(@Nullable Scan scan) {
    return (scan == null || scan.skipped().isEmpty())
        ? null
        : "the scan skipped "
            + FirstNames.of(scan.skipped())
            + ". That code may have candidates. To go on without it, name its class or file in the option excludes";
  }

  /** Returns a sentence about the candidates that a run has proved, after a space, or nothing. */
  static String proofs(@Nullable Scan scan) {
    if (scan == null || scan.open().isEmpty()) {
      return "";
    }
    long proved = scan.open().stream().filter(candidate -> candidate.provedBy() != null).count();
    return " Findings proved " + proved + " of " + Plural.of(scan.open().size(), "candidate") + ".";
  }

  /** Returns the variable, and what it holds. */
  public static String title(Candidate candidate) {
    boolean isStatic = candidate.traits().contains(Trait.STATIC);
    String kind =
        candidate.object() == null
            ? (isStatic ? "static field" : "field")
            : candidate.object() + (isStatic ? " in a static field" : "");
    return candidate.variable() + " (" + kind + ")";
  }

  /** Returns a sentence with the finding that proved a candidate, or with the next step. */
  public static String status(Candidate candidate) {
    return candidate.provedBy() != null
        ? "Proved by finding " + candidate.provedBy() + "."
        : "Not proved. Next: " + nextStep(candidate) + ".";
  }

  /** Returns how to prove a candidate, as a clause. */
  public static String nextStep(Candidate candidate) {
    String write = shortName(candidate.write().entry());
    String other = shortName(candidate.other().entry());
    if (candidate.traits().contains(Trait.BEYOND_REHEARSAL)) {
      return "send two requests to " + write + " at once, and check the stored value";
    } else if (candidate.write().table() != null) {
      return "run a test of "
          + write
          + " with "
          + OptionStyle.CURRENT.twins.replace("twins", "rows");
    } else if (candidate.accesses().stream().anyMatch(access -> access.startedAt() != null)) {
      return "run a test that calls "
          + write
          + (write.equals(other) ? "" : " and " + other)
          + ", and in which the task runs";
    }
    String twins =
        "with "
            + OptionStyle.CURRENT.twins
            + (candidate.undeclaredClass() == null
                ? ""
                : " "
                    + OptionStyle.CURRENT.threadSafe(
                        candidate.undeclaredClass().replace('$', '?')));
    return (write.equals(other) || candidate.write().locks().isEmpty())
        ? "run a test " + reaching(candidate.write()) + " " + twins
        : "write a test that calls "
            + write
            + " and "
            + other
            + " in two threads, or run one that calls both "
            + twins;
  }

  /** Names the method of an access, since a test may call it without passing the entry. */
  private static String reaching(Candidate.Use use) {
    String entry = shortName(use.entry());
    String nearest =
        use.stack().stream()
            .map(Frames::method)
            .filter(method -> method.indexOf('$', method.lastIndexOf('.')) < 0)
            .findFirst()
            .map(ScanText::shortName)
            .orElse(entry);
    return nearest.equals(entry)
        ? "of " + entry
        : "that reaches " + nearest + ", for example through " + entry + ",";
  }

  /** Returns the name of a method with its class, but without its package. */
  public static String shortName(String method) {
    return method
        .substring(method.lastIndexOf('.', method.lastIndexOf('.') - 1) + 1)
        .replace('$', '.');
  }
}
