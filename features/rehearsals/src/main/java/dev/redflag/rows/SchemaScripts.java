package dev.redflag.rows;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The unique keys in the SQL scripts of a project. A schema that the tests generate from entities
 * may lack them, and then allows rows that production refuses. Safe for use by several threads.
 */
final class SchemaScripts {
  private static final int MAX_DEPTH = 12;
  private static final int MAX_DIRECTORIES = 20_000;
  private static final long MAX_BYTES = 2 << 20;

  private static final Pattern SKIPPED =
      Pattern.compile("\\..*|target|build|node_modules|test|java");

  private static final Pattern TABLE =
      Pattern.compile(
          "\\b(?:(?:create|alter) table(?: if(?: not)? exists)?|create unique (?:\\w+ )*?index [\\w. ]*? on)(?: only)? (?:\\w+\\.)*(\\w+)");

  /** The columns of a constraint or an index, or else a column that is unique by itself. */
  private static final Pattern KEY =
      Pattern.compile(
          "\\bunique\\b[\\w. ]*\\(([^)]*)|[(,] ?(?!constraint )(\\w+) \\w+(?: ?\\([\\d, ]*\\))?[\\w ]* unique\\b");

  private record Key(Path script, String table, List<String> columns) {}

  private final Path module;
  private @Nullable List<Key> keys;
  private int directories;

  /** Creates the scripts of the whole build that has a module in this directory. */
  SchemaScripts(Path module) {
    this.module = module.toAbsolutePath();
  }

  /** Returns a script with a key of a table, of which queries name at least half of the columns. */
  synchronized @Nullable Path withKeyOf(String table, String queries) {
    List<Key> known = keys;
    Path root = root();
    if (known == null) {
      known = new ArrayList<>();
      if (isBuild(root)) {
        addKeys(root.toFile(), 0, known);
      }
      keys = known;
    }
    List<String> words = List.of(queries.toLowerCase(Locale.ROOT).split("\\W+", -1));
    return known.stream()
        .filter(key -> key.table.equalsIgnoreCase(table))
        .filter(
            key -> 2 * key.columns.stream().filter(words::contains).count() >= key.columns.size())
        .map(key -> root.relativize(key.script))
        .findFirst()
        .orElse(null);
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

  private void addKeys(File directory, int depth, List<Key> found) {
    directories++;
    File[] files =
        (depth > MAX_DEPTH || directories > MAX_DIRECTORIES) ? null : directory.listFiles();
    if (files == null) {
      return;
    }
    Arrays.sort(files);
    for (File file : files) {
      if (file.getName().endsWith(".sql") && file.isFile() && file.length() <= MAX_BYTES) {
        addKeys(file.toPath(), found);
      } else if (file.isDirectory() && !SKIPPED.matcher(file.getName()).matches()) {
        addKeys(file, depth + 1, found);
      }
    }
  }

  private static void addKeys(Path script, List<Key> found) {
    String text;
    try {
      text = Files.readString(script, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      return; // The race then keeps its note on generated schemas.
    }
    String bare =
        text.toLowerCase(Locale.ROOT)
            .replaceAll("(?s)--[^\\n]*|/\\*.*?\\*/|'[^']*'|[`\"\\[\\]]", "")
            .replaceAll("\\s+", " ");
    for (String statement : bare.split(";", -1)) {
      Matcher table = TABLE.matcher(statement);
      if (table.find()) {
        KEY.matcher(statement)
            .results()
            .map(key -> key.group(1) == null ? key.group(2) : key.group(1))
            .map(
                list ->
                    Stream.of(list.split(",", -1))
                        .map(each -> each.strip().split("\\W", 2)[0])
                        .toList())
            .forEach(columns -> found.add(new Key(script, table.group(1), columns)));
      }
    }
  }
}
