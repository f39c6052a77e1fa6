package dev.redflag.report.text;

import dev.redflag.analysis.finding.Result;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The words of one result, from which every format is rendered.
 *
 * @param heading the first line on the console
 * @param noun what the result is called, such as "race on rows"
 * @param subject the variable, the method or the test that it concerns
 * @param title one line that names the result
 * @param pattern the name of its pattern in files
 * @param sentence what goes wrong, in one line
 * @param facts the lines that precede its steps
 * @param body what follows its steps
 */
@NullMarked
public record Description(
    Result result,
    String heading,
    String noun,
    String subject,
    String title,
    String pattern,
    String sentence,
    List<String> facts,
    List<Paragraph> body) {

  /** Lines that belong together. Those of a verbatim paragraph are a stack trace or output. */
  public record Paragraph(List<String> lines, boolean isVerbatim) {
    static Paragraph of(List<String> sentences) {
      return new Paragraph(sentences, false);
    }
  }

  public static Description of(Result result) {
    return result.match(
        FindingText::describe,
        failure -> FailureText.describe(failure, FailureText::replayCommand),
        RowText::describe,
        ScanText::describe);
  }

  /** Returns the sentences of the body, without its verbatim paragraphs. */
  public List<String> sentences() {
    return body.stream()
        .filter(paragraph -> !paragraph.isVerbatim)
        .flatMap(paragraph -> paragraph.lines.stream())
        .filter(line -> !line.isEmpty())
        .toList();
  }
}
