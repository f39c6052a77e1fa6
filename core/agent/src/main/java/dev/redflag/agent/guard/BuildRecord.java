package dev.redflag.agent.guard;

import com.google.gson.Gson;
import dev.redflag.analysis.file.OpenPorts;
import dev.redflag.analysis.finding.Printable;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What existed before a build, and what its tests have created. It is a file in the directory from
 * which JVMs read their options. Each JVM appends to it, and a repetition starts from a copy. Safe
 * for use by several threads.
 */
public final class BuildRecord {
  private static final String FILE = "guard.log";

  /** What an entry says about its subject. */
  enum Fact {
    /** The port was open before the build. */
    PORT,
    /** The file holds or held data of the user, wherever it is. */
    OLD,
    /** A test has created the file or the directory. */
    CREATED,
    /** The test, or the set-up of the class, has had an effect. */
    UNSAFE,
    /** Everything that later JVMs do is a repetition. */
    REPEATING
  }

  private record Entry(Fact fact, String subject) {}

  private final List<Entry> entries = new ArrayList<>();

  /** The directory of the file, or null if only this JVM has the record. */
  private final @Nullable Path directory;

  private BuildRecord(@Nullable Path directory) {
    this.directory = directory;
  }

  /** Starts the record in a directory, and so makes the JVMs with that directory watch tests. */
  public static void start(Path directory, OpenPorts before) throws IOException {
    of(before).copyTo(directory);
  }

  /** Returns true if a directory has a record. */
  public static boolean isIn(@Nullable Path directory) {
    return directory != null && directory.resolve(FILE).toFile().isFile();
  }

  /** Returns a record that no other JVM shares. */
  static BuildRecord of(OpenPorts before) throws IOException {
    BuildRecord record = new BuildRecord(null);
    for (String port : before.names()) {
      record.add(Fact.PORT, port);
    }
    return record;
  }

  /** Reads the record in a directory. Without one, nothing counts as created by the build. */
  public static BuildRecord read(Path directory) throws IOException {
    if (!isIn(directory)) {
      return of(OpenPorts.UNKNOWN);
    }
    BuildRecord record = new BuildRecord(directory);
    try (InputStream in = new FileInputStream(directory.resolve(FILE).toFile())) {
      String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      Gson gson = new Gson();
      // Another JVM may be writing the last line.
      for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
        String[] words = gson.fromJson(line, String[].class);
        record.entries.add(new Entry(Fact.valueOf(words[0]), words[1]));
      }
    }
    return record;
  }

  /** Gives the record to the JVMs with a directory, in place of the one that they have. */
  public synchronized void copyTo(Path other) throws IOException {
    Files.deleteIfExists(other.resolve(FILE));
    append(other, entries);
  }

  /** Makes everything a repetition that the later JVMs with a directory do. */
  public static void markRepeating(Path directory) throws IOException {
    if (!isIn(directory)) {
      start(directory, OpenPorts.UNKNOWN);
    }
    append(directory, List.of(new Entry(Fact.REPEATING, "")));
  }

  synchronized void add(Fact fact, String subject) throws IOException {
    Entry entry = new Entry(fact, subject);
    entries.add(entry);
    if (directory != null) {
      append(directory, List.of(entry));
    }
  }

  /** Returns the ports that were open before the build. */
  public OpenPorts ports() {
    return new OpenPorts(subjectsOf(Fact.PORT));
  }

  synchronized Set<String> subjectsOf(Fact fact) {
    return entries.stream()
        .filter(entry -> entry.fact == fact)
        .map(Entry::subject)
        .collect(Collectors.toSet());
  }

  /** Returns a number that grows whenever a test creates a file outside the build's directories. */
  public int countCreated() {
    return subjectsOf(Fact.CREATED).size();
  }

  private static void append(Path directory, List<Entry> entries) throws IOException {
    StringBuilder text = new StringBuilder();
    Gson gson = new Gson();
    for (Entry entry : entries) {
      text.append(gson.toJson(new String[] {entry.fact.name(), entry.subject})).append('\n');
    }
    // A channel would be closed by the interrupt of a test's thread.
    try (OutputStream out = new FileOutputStream(directory.resolve(FILE).toFile(), true)) {
      out.write(Printable.wellFormed(text.toString()).getBytes(StandardCharsets.UTF_8));
    }
  }
}
