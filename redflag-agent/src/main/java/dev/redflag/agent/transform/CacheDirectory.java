package dev.redflag.agent.transform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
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
    Path directory = (chosen != null ? chosen : conventional()).toAbsolutePath().resolve("classes");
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

  private static Path conventional() throws IOException {
    String system = System.getProperty("os.name", "");
    String base = System.getenv(system.startsWith("Windows") ? "LOCALAPPDATA" : "XDG_CACHE_HOME");
    try {
      if (base != null && Path.of(base).isAbsolute()) {
        return Path.of(base, "redflag");
      }
      Path home = Path.of(System.getProperty("user.home", ""));
      if (home.isAbsolute() && Files.isDirectory(home)) {
        return home.resolve(system.startsWith("Mac") ? "Library/Caches/redflag" : ".cache/redflag");
      }
    } catch (InvalidPathException e) {
      throw new IOException(e.getMessage(), e);
    }
    throw new IOException("this user has no home directory");
  }
}
