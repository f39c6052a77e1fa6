package dev.redflag.report.text;

import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.run.Digest;
import dev.redflag.text.Secrets;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Writes the answer of a search as Markdown, in which no name or message can become markup. */
@NullMarked
public final class DigestMarkdown {
  private static final Pattern BACKTICKS = Pattern.compile("`+");

  /** GitHub makes a link of an address, a mention or a reference even if it is escaped. */
  private static final Pattern WORD_WITH_MARKUP =
      Pattern.compile("\\S*?([\\\\`*_\\[\\]<>&#|~$@]|:[^\\s]|www\\.)\\S*");

  private final Secrets secrets = Secrets.ofThisJvm();

  private DigestMarkdown() {}

  /** Returns the page, which starts with the verdict and the entries. */
  public static String of(String verdict, Digest digest) {
    return new DigestMarkdown().pageOf(verdict, digest);
  }

  private String pageOf(String verdict, Digest digest) {
    StringBuilder out = new StringBuilder("## Redflag\n\n");
    String heading = text(digest.heading());
    (digest.headline() == null ? List.of(verdict, heading) : List.of(heading, verdict))
        .forEach(paragraph -> out.append(paragraph).append("\n\n"));
    int number = 1;
    for (Digest.Entry entry : digest.entries()) {
      out.append("### ")
          .append(number++)
          .append(". ")
          .append(entry.label())
          .append(": ")
          .append(code(entry.subject()))
          .append("\n\n");
      if (!entry.location().isEmpty()) {
        out.append("At ").append(code(entry.location())).append("\n\n");
      }
      out.append(text(String.join(" ", entry.sentences()))).append("\n\n");
      if (!entry.command().isEmpty()) {
        out.append("Repeat: ").append(code(entry.command())).append("\n\n");
      }
    }
    digest.remarks().forEach(remark -> out.append(text(remark)).append("\n\n"));
    addList("Checked", digest.checked(), out);
    addList("Not checked", digest.notChecked(), out);
    return out.toString().stripTrailing() + '\n';
  }

  private void addList(String title, List<String> sentences, StringBuilder out) {
    if (!sentences.isEmpty()) {
      out.append("### ").append(title).append("\n\n");
      sentences.forEach(sentence -> out.append("- ").append(text(sentence)).append('\n'));
      out.append('\n');
    }
  }

  /** Puts each word that could be markup into a code span. Sentences start with Redflag's words. */
  private String text(String sentence) {
    StringBuilder out = new StringBuilder();
    for (String word : oneLine(sentence).split(" ", -1)) {
      String bare = word.replaceFirst("[,.;:]+$", "");
      out.append(WORD_WITH_MARKUP.matcher(bare).matches() ? code(bare) : bare)
          .append(word, bare.length(), word.length())
          .append(' ');
    }
    return out.toString().strip();
  }

  private String code(String text) {
    int longest =
        BACKTICKS.matcher(text).results().mapToInt(run -> run.group().length()).max().orElse(0);
    String fence = "`".repeat(longest + 1);
    String padding = longest == 0 ? "" : " ";
    return fence + padding + oneLine(text) + padding + fence;
  }

  private String oneLine(String text) {
    return Printable.of(secrets.hideIn(text)).replaceAll("\\s", " ");
  }
}
