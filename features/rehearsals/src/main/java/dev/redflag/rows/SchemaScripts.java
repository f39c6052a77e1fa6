package dev.redflag.rows;

import java.io.File;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The unique keys in the SQL scripts of a project. A schema that the tests generate from entities
 * may lack them, and then allows rows that production refuses. The scripts are not parsed, so a key
 * counts only if it is plain, and if no later statement could remove it. Safe for use by several
 * threads.
 */
final class SchemaScripts {
  private static final int MAX_DEPTH = 12;
  private static final int MAX_DIRECTORIES = 20_000;
  private static final long MAX_BYTES = 2 << 20;

  private static final Pattern NUMBER = Pattern.compile("[0-9]+");
  private static final Pattern SKIPPED =
      Pattern.compile("\\..*|target|build|node_modules|test|java");

  /** The scripts of Flyway and other tools that undo a migration. */
  private static final Pattern UNDO =
      Pattern.compile("U\\d.*|(?i).*(\\bdown\\b|_down\\b|undo|rollback).*");

  private static final Pattern TABLE =
      Pattern.compile(
          "\\b(?:(?:create|alter) table(?: if(?: not)? exists)?|create unique (?:\\w+ )*?index [\\w. ]*? on)(?: only)? (?:\\w+\\.)*(\\w+)");

  /**
   * The name and the columns of a constraint or an index, or else a column that is unique by
   * itself.
   */
  private static final Pattern KEY =
      Pattern.compile(
          "(?:constraint (?<constraint>\\w+) )?\\bunique\\b(?: (?:key|index|clustered|nonclustered|concurrently|if not exists))*(?: (?!on )(?<index>\\w+))?[\\w. ]*\\((?<columns>[^)]*)"
              + "|[(,] ?(?!constraint )(?<column>\\w+) \\w+(?![\\w ]* constraint )[\\w ]* unique\\b");

  private static final Pattern REMOVAL =
      Pattern.compile(
          "\\b(drop(?! not null| default| foreign key| primary key)|rename|disable)\\b");
  private static final Pattern REMOVAL_OF_TABLE =
      Pattern.compile("\\b(drop|rename) table\\b|\\brename to\\b");

  /** A unique key. Its name is null if the database chooses one. */
  private record Key(Path script, String table, @Nullable String name, List<String> columns) {
    boolean refuses(List<Map<String, String>> rows) {
      List<List<String>> values =
          rows.stream()
              .filter(row -> row.keySet().containsAll(columns))
              .map(row -> columns.stream().map(row::get).toList())
              .toList();
      return values.stream().distinct().count() < values.size();
    }

    /** Returns true if a statement that drops, renames or disables something may mean this key. */
    boolean mayBeRemovedBy(String statement) {
      List<String> words = List.of(statement.split("\\W+", -1));
      if (name == null) {
        // The name that a database chooses may be anything, and DROP INDEX needs no table.
        return words.contains(table)
            || (words.contains("index") && !words.contains("on") && !words.contains("table"));
      }
      return words.contains(name)
          || (words.contains(table)
              && (REMOVAL_OF_TABLE.matcher(statement).find()
                  || !Collections.disjoint(words, columns)));
    }
  }

  private final Path module;
  private @Nullable List<Key> keys;
  private int directories;

  /** Creates the scripts of the whole build that has a module in this directory. */
  SchemaScripts(Path module) {
    this.module = module.toAbsolutePath();
  }

  /**
   * Returns a script with a key that still exists, and that would refuse one of these rows of a
   * table.
   */
  synchronized @Nullable Path withKeyAgainst(String table, List<Map<String, String>> rows) {
    List<Key> known = keys;
    Path root = root();
    if (known == null) {
      known = new ArrayList<>();
      List<File> scripts = new ArrayList<>();
      if (isBuild(root)) {
        addScripts(root.toFile(), 0, scripts);
      }
      scripts.sort(Comparator.comparing(SchemaScripts::orderOf));
      for (File script : scripts) {
        apply(script.toPath(), known);
      }
      keys = known;
    }
    return known.stream()
        .filter(key -> key.table.equalsIgnoreCase(table) && key.refuses(rows))
        .map(key -> root.relativize(key.script))
        .findFirst()
        .orElse(null);
  }

  /** Orders migrations by the numbers in their names, after the scripts whose names have none. */
  private static String orderOf(File script) {
    String name =
        script.getName().matches("(?i)(up|migration)\\.sql")
            ? script.getParentFile().getName()
            : script.getName();
    return NUMBER
        .matcher(name)
        .results()
        .map(number -> "%20s".formatted(new BigInteger(number.group())))
        .collect(Collectors.joining());
  }

  private Path root() {
    Path root = module;
    for (Path parent = root.getParent();
        parent != null && isBuild(parent);
        parent = parent.getParent()) {
      root = parent;
    }
    return root;
  }

  private static boolean isBuild(Path directory) {
    return Stream.of(
            "pom.xml", "build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts")
        .anyMatch(name -> Files.isRegularFile(directory.resolve(name)));
  }

  private void addScripts(File directory, int depth, List<File> found) {
    directories++;
    File[] files =
        (depth > MAX_DEPTH || directories > MAX_DIRECTORIES) ? null : directory.listFiles();
    if (files == null) {
      return;
    }
    Arrays.sort(files);
    for (File file : files) {
      if (UNDO.matcher(file.getName()).matches()) {
        continue;
      }
      if (file.getName().endsWith(".sql") && file.isFile() && file.length() <= MAX_BYTES) {
        found.add(file);
      } else if (file.isDirectory() && !SKIPPED.matcher(file.getName()).matches()) {
        addScripts(file, depth + 1, found);
      }
    }
  }

  /** Adds the keys that a script declares, and removes those that it may remove. */
  private static void apply(Path script, List<Key> found) {
    String text;
    try {
      text = Files.readString(script, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return; // The race then keeps its note on generated schemas.
    }
    String bare =
        text.toLowerCase(Locale.ROOT)
            .replaceAll("(?s)--[^\\n]*|/\\*.*?\\*/|'[^']*'|[`\"\\[\\]]", "")
            .replaceAll("\\s+", " ")
            .replaceAll(" ?\\([\\d, ]+\\)", "");
    for (String statement : bare.split(";", -1)) {
      if (REMOVAL.matcher(statement).find()) {
        found.removeIf(key -> key.mayBeRemovedBy(statement));
      }
      Matcher table = TABLE.matcher(statement);
      // A partial index refuses only some rows.
      if (table.find() && !statement.matches(".*\\) ?where\\b.*")) {
        Matcher key = KEY.matcher(statement.replaceAll("\\bdrop unique\\b", "drop"));
        while (key.find()) {
          String name =
              key.group("constraint") == null ? key.group("index") : key.group("constraint");
          String list = Objects.requireNonNullElse(key.group("columns"), key.group("column"));
          List<String> columns =
              Stream.of(list.split(",", -1)).map(each -> each.strip().split("\\W", 2)[0]).toList();
          found.add(new Key(script, table.group(1), name, columns));
        }
      }
    }
  }
}
