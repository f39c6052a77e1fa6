package dev.redflag.scan.change;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A source file and its edits, without comments, imports and the contents of literals. A class file
 * has no lines for declarations, so those are recognized in the text.
 */
final class EditedFile {
  private static final Pattern NO_CODE =
      Pattern.compile(
          "(?s)\"\"\".*?\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\\n]|\\\\.)'|//[^\\n]*+|/\\*.*?\\*/");

  private static final Pattern PACKAGE = Pattern.compile("(?m)^\\s*package\\s+([^\\s;]+)");

  /** A removed line shows only by its start that it was part of a comment. */
  private static final Pattern IDLE =
      Pattern.compile("(?s)\\s*((import\\s|package\\s)[^;]*;?\\s*|(\\*|/\\*|//).*)?");

  private static final Pattern ANNOTATION =
      Pattern.compile("@[\\w.:]++(\\s*\\([^()]*+(\\([^()]*+\\)[^()]*+){0,20}\\))?");
  private static final Pattern MODIFIERS =
      Pattern.compile(
          "(\\s|\\b(public|protected|private|static|final|volatile|synchronized)\\b)*+");
  private static final Pattern GUARD =
      Pattern.compile(
          "\\b([sS]ynchronized\\w*|[vV]olatile|(Concurrent|CopyOnWrite|Atomic)[A-Z]\\w+|withLock|lock(?=\\())\\b");
  private static final int MAX_DECLARATION_LINES = 30;

  /**
   * Some lines that have replaced others.
   *
   * @param first the first new line, or the line that now follows the removed ones
   */
  record Hunk(int first, int count, List<String> removed) {}

  /**
   * One line of code that was added or changed, or the code that was removed before a line.
   *
   * @param text what was added or removed
   * @param losesGuard whether its hunk has less synchronization than before
   */
  record Edit(int line, String text, boolean isRemoval, boolean losesGuard) {}

  final String name;

  /** The package with slashes, and with one at its end unless it is empty. */
  final String directory;

  final List<Edit> edits = new ArrayList<>();
  private final List<String> lines;

  EditedFile(String name, String text, List<Hunk> hunks) {
    String code =
        NO_CODE
            .matcher(text.replace("\uFEFF", ""))
            .replaceAll(
                match -> {
                  String mark = match.group().startsWith("/") ? " " : "\"\"";
                  return mark + match.group().replaceAll("[^\n]", "").replace("\n", "\n" + mark);
                });
    Matcher declared = PACKAGE.matcher(code);
    this.name = name;
    this.directory =
        declared.find() ? declared.group(1).replace("`", "").replace('.', '/') + '/' : "";
    this.lines = List.of(code.split("\n", -1));
    // Code that has only moved within the file keeps its synchronization.
    boolean hasLoss = hunks.stream().mapToLong(this::countLostGuards).sum() > 0;
    for (Hunk hunk : hunks) {
      int before = edits.size();
      boolean loses = hasLoss && countLostGuards(hunk) > 0;
      IntStream.range(hunk.first, hunk.first + hunk.count)
          .filter(
              line ->
                  !lineAt(line).isEmpty()
                      && (lineAt(line).startsWith("*") || !IDLE.matcher(lineAt(line)).matches()))
          .forEach(line -> edits.add(new Edit(line, lineAt(line), false, loses)));
      String removed =
          String.join(
              " ", hunk.removed.stream().filter(line -> !IDLE.matcher(line).matches()).toList());
      if (!removed.isEmpty() && (edits.size() == before || isOnlyPrefix(removed))) {
        edits.add(new Edit(hunk.first, removed, true, loses));
      } else if (!removed.isEmpty() && lineAt(hunk.first).equals("{")) {
        edits.add(new Edit(hunk.first + 1, removed, true, loses)); // A block has lost its head.
      } else if (!removed.isEmpty()) {
        // An annotation belongs to the line after the hunk.
        String last = hunk.removed.get(hunk.removed.size() - 1);
        if (!last.isBlank() && isOnlyPrefix(last)) {
          edits.add(new Edit(hunk.first + hunk.count, last, true, loses));
        }
      }
    }
  }

  private long countLostGuards(Hunk hunk) {
    return countGuards(hunk.removed.stream().map(line -> NO_CODE.matcher(line).replaceAll("")))
        - countGuards(IntStream.range(hunk.first, hunk.first + hunk.count).mapToObj(this::lineAt));
  }

  private static long countGuards(Stream<String> code) {
    return code.filter(line -> !IDLE.matcher(line).matches())
        .flatMap(line -> GUARD.matcher(line).results())
        .count();
  }

  int countLines() {
    return lines.size();
  }

  private String lineAt(int line) {
    return (line < 1 || line > lines.size()) ? "" : lines.get(line - 1).strip();
  }

  /** Returns true for annotations and modifiers, which belong to what follows them. */
  static boolean isOnlyPrefix(String text) {
    return MODIFIERS.matcher(ANNOTATION.matcher(text).replaceAll("")).matches();
  }

  /** Returns the declaration or the statement around a line, without its annotations. */
  String statementAt(int line) {
    int first = line;
    while (line - first < MAX_DECLARATION_LINES && continues(first)) {
      first--;
    }
    String text = lineAt(first);
    for (int next = first + 1;
        next - line < MAX_DECLARATION_LINES
            && (next <= line || isOnlyPrefix(text) || isOpen(text) || continues(next));
        next++) {
      text += ' ' + lineAt(next);
    }
    return ANNOTATION.matcher(text).replaceAll("").strip();
  }

  private boolean continues(int line) {
    return lineAt(line - 1).matches("(?s).*[,(=+]")
        || lineAt(line).matches("(?s)([.)+=]|throws ).*");
  }

  private static boolean isOpen(String text) {
    return text.replace("(", "").length() < text.replace(")", "").length();
  }
}
