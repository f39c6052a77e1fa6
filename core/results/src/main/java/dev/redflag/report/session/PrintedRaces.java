package dev.redflag.report.session;

import dev.redflag.analysis.finding.RaceGroup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The races that a failing test has printed in full. The JVMs of a build share this knowledge
 * through a directory. Safe for use by several threads.
 */
@NullMarked
public final class PrintedRaces {
  /** By race, the short id that was printed for it. */
  private final Map<String, String> own = new HashMap<>();

  private final @Nullable Path directory;

  /** Uses a shared directory, or only this JVM's memory if it is null. */
  public PrintedRaces(@Nullable Path directory) {
    this.directory = directory;
  }

  /** Returns the short id of the finding that was printed for a race that has been claimed. */
  public synchronized String printedIdOf(RaceGroup race) {
    String id = own.getOrDefault(RaceGroup.key(race.lead()), "");
    return id.isEmpty() ? race.lead().shortId() : id;
  }

  /** Returns true if the caller is the first to ask for a race, and so must print it. */
  public synchronized boolean tryClaim(RaceGroup race) {
    String key = RaceGroup.key(race.lead());
    String shortId = race.lead().shortId();
    if (own.putIfAbsent(key, shortId) != null) {
      return false;
    } else if (directory == null) {
      return true;
    }
    Path file =
        directory.resolve(
            "printed-" + UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)));
    try {
      Files.createDirectories(directory);
      Files.writeString(file, shortId, StandardOpenOption.CREATE_NEW);
      return true;
    } catch (FileAlreadyExistsException e) {
      own.put(key, idIn(file));
      return false;
    } catch (IOException e) {
      return true; // If in doubt, print it again.
    }
  }

  private static String idIn(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      return "";
    }
  }
}
