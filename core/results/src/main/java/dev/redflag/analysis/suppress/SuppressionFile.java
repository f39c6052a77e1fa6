package dev.redflag.analysis.suppress;

import dev.redflag.analysis.finding.NameKind;
import dev.redflag.text.Blanks;
import dev.redflag.text.Excerpt;
import dev.redflag.text.Line;
import dev.redflag.text.LineReader;
import dev.redflag.text.Quotes;
import dev.redflag.text.Spelling;
import dev.redflag.text.TextException;
import java.io.IOException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Reads the lines of one suppression file: {@code Field}, {@code Method}, {@code Class}, {@code
 * Finding}, {@code Race} or {@code Annotation} and what it names; before it {@code nomonitor} where
 * the accesses are not to be checked at all; {@code #} before a comment. A line in brackets begins
 * a stanza, which lasts to the next: {@code reason = …}, {@code owner = …} and {@code expires =
 * 2027-01-31} tell of it.
 */
final class SuppressionFile {
  private static final String UNWATCHED = "nomonitor";
  private static final String ID = "[0-9a-f]{16}";

  private static final List<String> SETTINGS = List.of("reason", "owner", "expires");

  /** Whether a command wrote it, and not a user. */
  private final boolean isBaseline;

  private final List<Suppression> lines = new ArrayList<>();

  /** The lines of the stanza that is read, with their places; they get its record at its end. */
  private final List<Suppression> open = new ArrayList<>();

  private String id;
  private Line head;
  private String reason;
  private String owner;
  private LocalDate expires;

  private SuppressionFile(boolean isBaseline) {
    this.isBaseline = isBaseline;
  }

  /**
   * Reads a suppression file or a baseline.
   *
   * @throws TextException if a line is not valid
   */
  static List<Suppression> parse(LineReader in, boolean isBaseline) throws IOException {
    SuppressionFile read = new SuppressionFile(isBaseline);
    for (Line line = in.nextNonBlank(); line != null; line = in.nextNonBlank()) {
      read.line(line);
    }
    read.endStanza();
    return read.lines;
  }

  private void line(Line line) throws TextException {
    int end = SuppressionLine.commentStart(line.raw(), false);
    String text = Blanks.normalize(line.raw().substring(0, end));
    int equals = text.indexOf('=');
    if (text.startsWith("[")) {
      if (!text.endsWith("]") || text.length() < 3) {
        throw refused(line, text, "write an id between brackets, like '[cache-hits]'");
      }
      endStanza();
      id = text.substring(1, text.length() - 1).trim();
      head = line;
    } else if (equals >= 0 && text.substring(0, equals).trim().indexOf(' ') < 0) {
      setting(line, text, text.substring(0, equals).trim());
    } else if (!text.isEmpty()) {
      suppressions(line, Blanks.normalize(line.before(end)));
    }
  }

  private void setting(Line line, String text, String typed) throws TextException {
    String key = typed.toLowerCase(Locale.ROOT);
    String rest = line.raw().substring(line.raw().indexOf('=') + 1);
    int end = SuppressionLine.commentStart(rest, !key.equals("expires"));
    String value = Quotes.unquote(Blanks.normalize(rest.substring(0, end)));
    if (id == null || value.isEmpty()) {
      throw refused(
          line, text, "a section begins with '[id]', and each of its settings has a value");
    }
    switch (key) {
      case "reason" -> reason = value;
      case "owner" -> owner = value;
      case "expires" -> expires = date(line, text, value);
      default ->
          throw refused(
              line,
              text,
              "the settings are reason, owner and expires" + Spelling.hint(key, SETTINGS));
    }
  }

  /** Accepts only dates that start with the year, because the other orders are ambiguous. */
  private LocalDate date(Line line, String text, String value) throws TextException {
    try {
      return LocalDate.parse(
          value.replace('/', '-').replace('.', '-'),
          DateTimeFormatter.ofPattern("uuuu-M-d", Locale.ROOT)
              .withResolverStyle(ResolverStyle.STRICT));
    } catch (DateTimeParseException e) {
      throw refused(line, text, "write the date as in 'expires = 2027-01-31'");
    }
  }

  private void endStanza() throws TextException {
    if (id != null) {
      if (reason == null || open.isEmpty()) {
        String missing = reason == null ? "'reason = …'" : "a line such as 'Field com.acme.B.f'";
        throw refused(head, "[" + id + "]", "the section needs " + missing);
      }
      Stanza stanza = new Stanza(id, reason, owner, expires);
      for (Suppression line : open) {
        lines.add(new Suppression(line.kind(), line.name(), line.unwatched(), stanza));
      }
    }
    open.clear();
    id = null;
    reason = null;
    owner = null;
    expires = null;
  }

  private void suppressions(Line line, String text) throws TextException {
    boolean unwatched = firstWord(text).equalsIgnoreCase(UNWATCHED);
    String rest = unwatched ? afterFirstWord(text) : text;
    NameKind kind = kind(firstWord(rest));
    List<String> names =
        kind == null ? List.of() : SuppressionLine.names(kind, afterFirstWord(rest));
    if (names.isEmpty()) {
      throw refused(line, text, form(kind, firstWord(rest)));
    }
    if (unwatched && !kind.isOfCode()) {
      throw refused(line, text, "nomonitor can only precede Field, Method or Class");
    }
    for (String name : names) {
      if (kind != NameKind.RACE && Quotes.hasTypographic(name)) {
        throw refused(line, text, Quotes.TYPOGRAPHIC);
      }
      if (kind == NameKind.FINDING && !name.matches(ID)) {
        throw refused(
            line,
            text,
            "a finding id has 16 lower-case hexadecimal digits, like 'Finding 7f68874becb01eb6'");
      }
      Stanza own = new Stanza(line.place(), null, null, null);
      (id == null ? lines : open).add(new Suppression(kind, name, unwatched, own));
    }
  }

  private static String firstWord(String text) {
    int space = text.indexOf(' ');
    return space < 0 ? text : text.substring(0, space);
  }

  private static String afterFirstWord(String text) {
    return text.substring(firstWord(text).length()).trim();
  }

  /** Returns the kind with this keyword, or null. */
  private static NameKind kind(String word) {
    for (NameKind kind : NameKind.values()) {
      if (kind.word().equalsIgnoreCase(word)) {
        return kind;
      }
    }
    return null;
  }

  /** Describes the form of a line. The kind is null if the keyword is unknown. */
  private static String form(NameKind kind, String word) {
    if (kind == NameKind.RACE) {
      return "write Race, a variable and two methods, and quote names that contain spaces";
    }
    if (kind != null) {
      return "write " + kind.word() + " and one name, or several names separated by commas";
    }
    if (SETTINGS.contains(word.replace(":", "").toLowerCase(Locale.ROOT))) {
      return "write a setting with '=', like 'reason = an approximate count is enough'";
    }
    List<String> keywords = new ArrayList<>(List.of(UNWATCHED));
    for (NameKind known : NameKind.values()) {
      keywords.add(known.word());
    }
    return "write Field, Method or Class and a name, like 'Field com.acme.Account.balance'"
        + Spelling.hint(word, keywords);
  }

  private TextException refused(Line line, String text, String remedy) {
    boolean mistyped = kind(firstWord(text)) != null || remedy.endsWith("?)");
    String what =
        isBaseline
            ? " is not a baseline entry; "
                + (mistyped ? remedy : "use a file that 'redflag baseline' wrote")
            : " is not a suppression; " + remedy;
    return line.error(Excerpt.quoted(text) + what);
  }
}
