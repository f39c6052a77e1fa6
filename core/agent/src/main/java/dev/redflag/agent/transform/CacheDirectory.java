package dev.redflag.agent.transform;

import dev.redflag.agent.options.UserCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import jdk.internal.misc.VM;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds and creates the directory of the class cache. It holds code, so it must be private. */
@NullMarked
final class CacheDirectory {
  private static final int GROUP_AND_OTHERS = 0b000_111_111;

  private CacheDirectory() {}

  /**
   * Returns the directory for the entries, and creates it if necessary.
   *
   * @param chosen the parent directory, or null for the platform's convention
   * @throws IOException if the directory cannot be created, or other users have access to it
   */
  static Path open(@Nullable Path chosen) throws IOException {
    Path directory = UserCache.resolve(chosen, "classes");
    boolean unix = directory.getFileSystem().supportedFileAttributeViews().contains("unix");
    if (!unix) {
      return Files.createDirectories(directory);
    }
    if (!Files.isDirectory(directory)) {
      Files.createDirectories(
          directory,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
    Map<String, Object> attributes = Files.readAttributes(directory, "unix:uid,mode");
    boolean isPrivate =
        attributes.get("uid") instanceof Integer uid
            && attributes.get("mode") instanceof Integer mode
            && uid == (int) VM.geteuid()
            && (mode & GROUP_AND_OTHERS) == 0;
    if (!isPrivate) {
      throw new IOException(directory + " must belong to this user and have the mode 700");
    }
    return directory;
  }
}
