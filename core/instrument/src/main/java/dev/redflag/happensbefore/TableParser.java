package dev.redflag.happensbefore;

import org.jspecify.annotations.NullMarked;

/** Reads a table line by line, and reports errors with their file and line. */
@NullMarked
abstract class TableParser {
  final String file;
  private final String text;

  /** The number of the current line, from 1. */
  int line;

  TableParser(String file, String text) {
    this.file = file;
    this.text = text;
  }

  /** Reads one line, which is stripped, has no comment, and is not empty. */
  abstract void line(String content);

  final void readLines() {
    for (String raw : text.split("\n", -1)) {
      line++;
      int comment = raw.indexOf('#');
      String content = (comment < 0 ? raw : raw.substring(0, comment)).strip();
      if (!content.isEmpty()) {
        line(content);
      }
    }
  }

  final RuleSyntaxException error(String sentence) {
    return new RuleSyntaxException(file, line, sentence);
  }
}
