package dev.redflag.agent.options;

import dev.redflag.text.PrivateDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps copies of a build's schedule files in the user's cache directory, so that a printed replay
 * line still works after the build directory has been cleaned.
 */
@NullMarked
public final class ScheduleCopies {
  private static final long MAX_AGE_MILLIS = TimeUnit.DAYS.toMillis(30);

  private ScheduleCopies() {}

  /** Copies schedule files, and deletes old copies. A file that cannot be copied has no copy. */
  public static void keep(Collection<Path> files, @Nullable Path cache) {
    for (Path file : files) {
      try {
        Files.write(copyOf(file, cache), Files.readAllBytes(file));
      } catch (IOException e) {
        // The original still replays.
      }
    }
    if (!files.isEmpty()) {
      deleteOld(cache);
    }
  }

  private static void deleteOld(@Nullable Path cache) {
    try (Stream<Path> copies = Files.list(directory(cache).path())) {
      long oldest = System.currentTimeMillis() - MAX_AGE_MILLIS;
      copies.map(Path::toFile).filter(copy -> copy.lastModified() < oldest).forEach(File::delete);
    } catch (IOException e) {
      // There are no copies.
    }
  }

  /** Returns a schedule file, or its copy if only that exists. */
  static Path locate(Path file, @Nullable Path cache) {
    try {
      return (!Files.exists(file) && Files.exists(copyOf(file, cache)))
          ? copyOf(file, cache)
          : file;
    } catch (IOException e) {
      return file;
    }
  }

  private static Path copyOf(Path file, @Nullable Path cache) throws IOException {
    byte[] name = file.toAbsolutePath().normalize().toString().getBytes(StandardCharsets.UTF_8);
    return directory(cache).file(UUID.nameUUIDFromBytes(name) + ".schedule");
  }

  /** A schedule names the code that its replay runs, so no other user may have written it. */
  private static PrivateDirectory directory(@Nullable Path cache) throws IOException {
    return PrivateDirectory.open(UserCache.resolve(cache, "schedules"));
  }
}
