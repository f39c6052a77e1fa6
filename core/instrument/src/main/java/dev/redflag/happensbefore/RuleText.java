package dev.redflag.happensbefore;

import dev.redflag.text.Blanks;
import dev.redflag.text.Line;
import dev.redflag.text.LineReader;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Turns a rule file, as someone saved it, into the plain text that {@link RuleSet} parses. */
@NullMarked
public final class RuleText {
  private RuleText() {}

  /** Returns the text without comments and with plain spaces. Line numbers do not change. */
  public static String read(LineReader in) throws IOException {
    StringBuilder text = new StringBuilder();
    for (Line line = in.next(); line != null; line = in.next()) {
      int comment = line.raw().indexOf('#');
      text.append(Blanks.normalize(line.before(comment < 0 ? line.raw().length() : comment)));
      text.append('\n');
    }
    return text.toString();
  }
}
