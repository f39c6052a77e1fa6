package dev.redflag.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Objects;

/**
 * A directory whose files no other user can change or replace, so that Redflag may load them. Only
 * Unix is checked.
 */
public final class PrivateDirectory {
  private static final int GROUP_WRITES = 0b000_010_000;
  private static final int OTHERS_WRITE = 0b000_000_010;
  private static final int STICKY = 0b1_000_000_000;

  private final Path path;
  private final Owner user;

  private record Owner(int uid, int gid, int mode) {
    static Owner of(Path file) throws IOException {
      Map<String, Object> unix =
          Files.readAttributes(file, "unix:uid,gid,mode", LinkOption.NOFOLLOW_LINKS);
      return new Owner(number(unix, "uid"), number(unix, "gid"), number(unix, "mode"));
    }

    private static int number(Map<String, Object> attributes, String name) {
      return (Integer) Objects.requireNonNull(attributes.get(name));
    }
  }

  private PrivateDirectory(Path path, Owner user) {
    this.path = path;
    this.user = user;
  }

  /**
   * Opens a directory, and creates it if necessary.
   *
   * @throws IOException if another user can write to it, or can replace it through one of its
   *     parents
   */
  public static PrivateDirectory open(Path directory) throws IOException {
    if (!isUnix(directory)) {
      return new PrivateDirectory(Files.createDirectories(directory), new Owner(0, 0, 0));
    } else if (!Files.isDirectory(directory)) {
      Files.createDirectories(
          directory,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
    Path real = directory.toRealPath();
    Path probe = Files.createTempFile(real, "owner-", ".tmp"); // Java has no API for the user's id.
    PrivateDirectory opened = new PrivateDirectory(real, Owner.of(probe));
    Files.delete(probe);
    opened.check(real, false);
    for (Path parent = real.getParent(); parent != null; parent = parent.getParent()) {
      opened.check(parent, true);
    }
    return opened;
  }

  /** Returns the directory's path, without symbolic links. */
  public Path path() {
    return path;
  }

  /**
   * Returns the path of a file, which need not exist.
   *
   * @throws IOException if another user can write to the file
   */
  public Path file(String name) throws IOException {
    Path file = path.resolve(name);
    if (isUnix(file) && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      check(file, false);
    }
    return file;
  }

  private void check(Path file, boolean isParent) throws IOException {
    Owner owner = Owner.of(file);
    // Many systems give each user a group with the same id, and let it write by default.
    boolean isOwnGroup = owner.gid() == user.gid() && user.gid() == user.uid();
    boolean isWritable =
        (owner.mode() & (isOwnGroup ? OTHERS_WRITE : (OTHERS_WRITE | GROUP_WRITES))) != 0;
    boolean protectsEntries = isParent && (owner.mode() & STICKY) != 0;
    if ((owner.uid() != user.uid() && owner.uid() != 0) || (isWritable && !protectsEntries)) {
      throw new IOException("another user can write to " + file);
    }
  }

  private static boolean isUnix(Path file) {
    return file.getFileSystem().supportedFileAttributeViews().contains("unix");
  }
}
