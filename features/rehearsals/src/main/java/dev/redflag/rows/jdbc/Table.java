package dev.redflag.rows.jdbc;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A table that a rehearsal has written.
 *
 * @param qualifiedName its name in lower case and without quotes, with the schema if one was given
 */
record Table(LentDatabase database, String qualifiedName) {
  private static final Pattern QUOTES = Pattern.compile("[\"`\\[\\]]");

  static Table of(LentDatabase database, String spelling) {
    return new Table(database, unquote(spelling));
  }

  /** Returns the name of a table without its schema, given how a statement spells it. */
  static String nameOf(String spelling) {
    return unquote(spelling.substring(spelling.lastIndexOf('.') + 1));
  }

  private static String unquote(String spelling) {
    return QUOTES.matcher(spelling).replaceAll("").toLowerCase(Locale.ROOT);
  }

  /** Returns the name without the schema. */
  String name() {
    return qualifiedName.substring(qualifiedName.lastIndexOf('.') + 1);
  }

  /** Returns the contents that the table had before its first write. */
  TableImage image() {
    return database.tables.imageOf(this);
  }
}
