package dev.redflag.agent.mode.rows.jdbc;

import java.util.Locale;

/**
 * A table that a rehearsal has written.
 *
 * @param qualifiedName its name in lower case and without quotes, with the schema if one was given
 */
record Table(LentDatabase database, String qualifiedName) {
  static Table of(LentDatabase database, String spelling) {
    return new Table(database, spelling.replaceAll("[\"`\\[\\]]", "").toLowerCase(Locale.ROOT));
  }

  /** Returns the name without the schema. */
  String name() {
    return qualifiedName.substring(qualifiedName.lastIndexOf('.') + 1);
  }
}
