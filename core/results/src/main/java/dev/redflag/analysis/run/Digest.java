package dev.redflag.analysis.run;

import dev.redflag.analysis.finding.Printable;
import dev.redflag.text.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The short answer of a search for bugs. The console ends with it, and the HTML report starts with
 * it.
 *
 * @param entries one for each bug, with the strongest evidence first
 * @param remarks sentences that follow the entries
 * @param checked sentences that say how far the search got
 * @param notChecked sentences that say what it left out and why, the most important first
 * @param commands by the id of any result, the command that repeats it
 * @param tests all tests of each shortened list in those sentences, by the text of that list
 * @param headline what a check of a change has found; null for a check of all code
 */
@NullMarked
public record Digest(
    List<Entry> entries,
    List<String> remarks,
    List<String> checked,
    List<String> notChecked,
    Map<String, String> commands,
    Map<String, List<String>> tests,
    @Nullable String headline) {
  private static final int MAX_NOT_CHECKED = 3;

  /**
   * One bug.
   *
   * @param id the id of the result that stands for it
   * @param label the strength of its evidence
   * @param location a stack frame of the project; may be empty
   * @param command what repeats it in a shell; may be empty
   */
  public record Entry(
      String id,
      String label,
      String subject,
      String location,
      List<String> sentences,
      String command) {}

  /** Creates the answer of a check of all code. */
  public Digest(
      List<Entry> entries,
      List<String> remarks,
      List<String> checked,
      List<String> notChecked,
      Map<String, String> commands,
      Map<String, List<String>> tests) {
    this(entries, remarks, checked, notChecked, commands, tests, null);
  }

  /** Returns this answer with the tests that its sentences list. */
  public Digest withTests(Map<String, List<String>> byListText) {
    return new Digest(
        entries, remarks, checked, notChecked, commands, Map.copyOf(byListText), headline);
  }

  /** Returns all tests of the list in a sentence of {@link #notChecked}, if it has one. */
  public List<String> testsIn(String sentence) {
    return tests.entrySet().stream()
        .filter(list -> sentence.contains(list.getKey()))
        .max(Comparator.comparingInt(list -> list.getKey().length()))
        .map(Map.Entry::getValue)
        .orElse(List.of());
  }

  /** Returns true if a notice says what {@link #notChecked} does, with all names of its tests. */
  public boolean restates(String notice) {
    return notChecked.stream().anyMatch(notice::equalsIgnoreCase)
        || tests.entrySet().stream()
            .map(list -> notice.replace(String.join(", ", list.getValue()), list.getKey()))
            .anyMatch(shortened -> notChecked.stream().anyMatch(shortened::equalsIgnoreCase));
  }

  /** Returns the sentence above the entries. */
  public String heading() {
    if (headline != null) {
      return headline;
    }
    return entries.isEmpty()
        ? "Found no bug to report in what was checked."
        : "Found, with the strongest evidence first:";
  }

  /** Returns the lines for the console, which end with the entries. */
  public String text() {
    List<String> lines = new ArrayList<>(List.of(""));
    addSection("Checked:", checked, lines);
    addSection("Not checked:", firstNotChecked(), lines);
    lines.add(heading());
    String indent = " ".repeat(5);
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      lines.add("%3d. %s: %s".formatted(i + 1, entry.label, entry.subject));
      if (!entry.location.isEmpty()) {
        lines.add(indent + "at " + entry.location);
      }
      entry.sentences.forEach(sentence -> lines.add(indent + sentence));
      if (!entry.command.isEmpty()) {
        lines.add(indent + "Repeat: " + entry.command);
      }
    }
    lines.addAll(remarks);
    lines.add("");
    return lines.stream().map(line -> Printable.of(line) + '\n').collect(Collectors.joining());
  }

  private List<String> firstNotChecked() {
    int more = notChecked.size() - MAX_NOT_CHECKED;
    if (more <= 0) {
      return notChecked;
    }
    List<String> first = new ArrayList<>(notChecked.subList(0, MAX_NOT_CHECKED));
    first.add(
        first.remove(MAX_NOT_CHECKED - 1)
            + " (The report has "
            + Plural.of(more, "more reason")
            + ".)");
    return first;
  }

  private static void addSection(String title, List<String> sentences, List<String> lines) {
    if (!sentences.isEmpty()) {
      lines.add(title);
      sentences.forEach(sentence -> lines.add("  " + sentence));
      lines.add("");
    }
  }
}
