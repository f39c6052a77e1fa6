package dev.redflag.agent.options;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds Redflag's directory in the user's cache. */
@NullMarked
public final class UserCache {
  private UserCache() {}

  /**
   * Returns the path of a subdirectory, which need not exist.
   *
   * @param chosen the cache directory, or null for the platform's convention
   */
  public static Path resolve(@Nullable Path chosen, String name) throws IOException {
    return (chosen != null ? chosen : conventional()).toAbsolutePath().resolve(name);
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
