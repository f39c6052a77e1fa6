package dev.redflag.repeat.guard;

import com.google.gson.Gson;
import dev.redflag.analysis.finding.Printable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A file of facts about paths, to which several JVMs append. Each line survives a kill. */
record Journal(Path file) {
  private static final Gson GSON = new Gson();

  /** One line. */
  record Entry(String fact, Path path) {}

  void add(String fact, Path path) throws IOException {
    String line = GSON.toJson(new String[] {fact, path.toString()}) + '\n';
    // A channel would be closed by the interrupt of a test's thread.
    try (OutputStream out = new FileOutputStream(file.toFile(), true)) {
      out.write(Printable.wellFormed(line).getBytes(StandardCharsets.UTF_8));
    }
  }

  /** Returns the complete lines. Another JVM may be writing the last one. */
  List<Entry> read() throws IOException {
    String text =
        Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
    return text.substring(0, text.lastIndexOf('\n') + 1)
        .lines()
        .map(line -> GSON.fromJson(line, String[].class))
        .map(words -> new Entry(words[0], Path.of(words[1])))
        .toList();
  }
}
