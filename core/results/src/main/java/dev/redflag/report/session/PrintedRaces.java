package dev.redflag.report.session;

import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.analysis.rows.RowRace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The races that a failing test has printed in full. The JVMs of a build share this knowledge
 * through a directory. Safe for use by several threads.
 */
@NullMarked
public final class PrintedRaces {
  private final Set<String> own = new HashSet<>();
  private final @Nullable Path directory;

  /** Uses a shared directory, or only this JVM's memory if it is null. */
  public PrintedRaces(@Nullable Path directory) {
    this.directory = directory;
  }

  /** Returns true if the caller is the first to ask for a race, and so must print it. */
  public boolean tryClaim(RaceGroup race) {
    return tryClaim(RaceGroup.key(race.lead()));
  }

  /** Returns true if the caller is the first to ask for a race on rows, and so must print it. */
  public boolean tryClaim(RowRace race) {
    return tryClaim(race.id());
  }

  private synchronized boolean tryClaim(String key) {
    if (!own.add(key)) {
      return false;
    }
    try {
      if (directory != null) {
        Files.createDirectories(directory);
        Files.createFile(
            directory.resolve(
                "printed-" + UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8))));
      }
      return true;
    } catch (IOException e) {
      return !(e instanceof FileAlreadyExistsException); // if in doubt, print it again
    }
  }
}
