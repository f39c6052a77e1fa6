package dev.redflag.report.html;

import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.run.Digest;
import dev.redflag.report.source.Frame;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.report.text.Description;
import dev.redflag.report.text.FailureText;
import dev.redflag.report.text.RowText;
import dev.redflag.report.text.ScanText;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes the results of a page as one list, with its search.
 *
 * @param commands by the id of a result, the command that repeats it
 * @param links returns the address of a result, given its id
 */
@NullMarked
record ResultList(
    Html html, SourceRoots sources, Map<String, String> commands, UnaryOperator<String> links) {
  /** Writes the entries, of which the first has this number. */
  void write(List<Entry> entries, int firstNumber) throws IOException {
    html.markup("<form id=\"filter\" class=\"filter\" role=\"search\" hidden>\n");
    html.markup(
        "<label class=\"words\">Search this page's results <input name=\"words\" type=\"search\"></label>\n");
    html.markup("<label>Kind <select name=\"kind\"><option value=\"\">all</option>");
    for (String noun : entries.stream().map(Entry::noun).distinct().toList()) {
      html.markup("<option>").text(noun).markup("</option>");
    }
    html.markup(
        "</select></label>\n<label>Status <select name=\"status\"><option value=\"\">all</option>");
    for (Entry.Status status : entries.stream().map(Entry::status).distinct().sorted().toList()) {
      html.markup("<option value=\"" + status.key() + "\">" + status.labelFor(1) + "</option>");
    }
    html.markup(
        "</select></label>\n<button type=\"reset\">Show all</button>\n<output id=\"shown\"></output>\n");
    html.markup(
        "<small>Keys: / search, j next, k previous, Enter open, e open all, Esc close or show all</small>\n</form>\n");
    html.markup("<div id=\"list\">\n");
    for (int i = 0; i < entries.size(); i++) {
      write(entries.get(i), firstNumber + i);
    }
    html.markup("</div>\n<ul id=\"elsewhere\" hidden></ul>\n");
  }

  private void write(Entry entry, int number) throws IOException {
    Result first = entry.first();
    Digest.Entry answer = entry.answer();
    RaceGroup group = entry.group();
    html.markup("<details class=\"result\" id=\"")
        .text(first.id())
        .markup("\" data-kind=\"")
        .text(entry.noun());
    html.markup("\" data-status=\"" + entry.status().key() + "\"");
    // The entries of an answer stay closed, so that all of them fit on the first screen.
    html.markup(((number == 1 && answer == null && !first.suppressed()) ? " open" : "") + ">\n");
    writeSummary(entry, number);
    html.markup("<div class=\"body\">\n");
    if (answer != null) {
      String body =
          String.join("\n", Description.of(group == null ? first : group.lead()).sentences());
      for (String sentence : answer.sentences()) {
        if (!body.contains(sentence)
            && !sentence.equals(Failure.FIX + fixOf(entry, answer) + ".")) {
          html.element("p", sentence);
        }
      }
    }
    String command = answer == null ? commands.getOrDefault(first.id(), "") : answer.command();
    if (!command.isEmpty()) {
      html.command("Repeat:", command);
    }
    if (group == null) {
      new ResultSection(sources, html, links, !command.isEmpty()).write(first);
    } else {
      new FindingSection(html, sources).write(group, number == 1);
    }
    html.markup("<p>Link: <a href=\"#").text(first.id()).markup("\"><code>").text(first.id());
    html.markup("</code></a></p>\n</div>\n</details>\n");
  }

  /** Returns the fix of the result that stands for an entry in the answer. */
  private static @Nullable String fixOf(Entry entry, Digest.Entry answer) {
    return entry.results().stream()
        .filter(result -> result.id().equals(answer.id()))
        .findFirst()
        .map(Result::fix)
        .orElse(null);
  }

  private void writeSummary(Entry entry, int number) throws IOException {
    Result first = entry.first();
    Digest.Entry answer = entry.answer();
    html.markup(
        "<summary>" + number + ". " + (answer == null ? "" : "<b>" + answer.label() + ":</b> "));
    html.markup("<code>").text(nameOf(entry)).markup("</code> <span class=\"where\">");
    html.text(
        placeOf(
            first instanceof Finding finding
                ? Objects.requireNonNullElse(FindingSection.location(finding), "")
                : first.location()));
    html.markup("</span> ");
    String pattern =
        first instanceof Finding finding
            ? finding.raceClass().key()
            : Description.of(first).pattern();
    writeTag("tag", entry.noun());
    writeTag("tag", pattern);
    if (first instanceof Finding finding && finding.isInDependency()) {
      writeTag("tag", "dependency " + finding.context().jar());
    }
    if (first.confidence() != Finding.Confidence.PROVED
        && first.family() != Result.Family.CANDIDATE) {
      writeTag("tag", first.confidence().key());
    }
    writeTag(entry.status() == Entry.Status.FAILS ? "tag bad" : "tag", entry.status().labelFor(1));
    html.markup("</summary>\n");
  }

  private void writeTag(String style, String label) throws IOException {
    html.markup("<span class=\"" + style + "\">").text(label).markup("</span> ");
  }

  private static String nameOf(Entry entry) {
    return entry
        .first()
        .match(
            finding -> FindingSection.nameOf(Objects.requireNonNull(entry.group())),
            failure ->
                failure.test() == null
                    ? Objects.requireNonNullElse(failure.subject(), "the program")
                    : FailureText.testOf(failure),
            RowText::title,
            ScanText::title);
  }

  private String placeOf(String location) {
    Frame frame = Frame.of(location);
    String found = sources.path(frame);
    String path = found == null ? frame.path() : found;
    return path == null ? location : path + (frame.line() > 0 ? ":" + frame.line() : "");
  }
}
