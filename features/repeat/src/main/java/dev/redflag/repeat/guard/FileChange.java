package dev.redflag.repeat.guard;

import dev.redflag.agent.tests.Reflective;
import java.io.File;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttributeView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a call is about to do to one file.
 *
 * @param path the real path of the file
 * @param isTree whether it concerns everything below a directory too
 */
record FileChange(Kind kind, Path path, boolean isTree) {
  private static final int READ_WRITE = 2;

  /** Other files in {@code /dev} and {@code /proc} control devices or the system. */
  private static final List<Path> WITHOUT_CONTENTS =
      Stream.of("/proc/self", "/dev/null", "/dev/tty", "/dev/stdout", "/dev/stderr")
          .map(name -> real(Path.of(name)))
          .toList();

  /** How a call depends on whether its file exists. */
  enum Kind {
    /** It creates the file, or else fails. */
    CREATE,
    /** It changes the file, or else creates it. */
    WRITE,
    /** It discards the contents of the file, or else creates it. */
    REPLACE,
    /** It changes the file, or else fails. */
    ALTER,
    /** It removes the file, or else fails. */
    REMOVE
  }

  /** Returns the changes that a method of the JDK makes, given its receiver and arguments. */
  static List<FileChange> of(String method, @Nullable Object[] call) {
    List<@Nullable Object> names = new ArrayList<>(Arrays.asList(call));
    if (call[0] instanceof SecureDirectoryStream<?>) {
      names.set(1, resolve(call[0], call[1]));
      if (method.equals("move")) {
        names.set(2, resolve(call[2], call[3]));
      }
    } else if (call[0] instanceof FileAttributeView view) {
      return of(Kind.ALTER, targetOf(Reflective.field(view, "file")));
    } else if (call[0] instanceof File) {
      names.add(0, null);
    }
    Object file = names.get(1);
    Object detail = names.size() > 2 ? names.get(2) : null;
    // A deletion or a move changes a link itself, and all else changes its target.
    return switch (method) {
      case "move", "renameTo" -> ofPair(Kind.REMOVE, entryOf(file), Kind.REPLACE, entryOf(detail));
      case "createLink" -> ofPair(Kind.ALTER, targetOf(detail), Kind.CREATE, entryOf(file));
      case "copy" -> of(Kind.REPLACE, entryOf(detail));
      case "delete", "deleteIfExists", "deleteFile", "deleteDirectory", "deleteOnExit" ->
          of(Kind.REMOVE, entryOf(file));
      case "mkdir", "createNewFile", "createTempFile", "createDirectory", "createSymbolicLink" ->
          of(Kind.CREATE, entryOf(file));
      default -> of(method.startsWith("set") ? Kind.ALTER : kindOfOpening(detail), targetOf(file));
    };
  }

  private static List<FileChange> of(@Nullable Kind kind, @Nullable Path path) {
    return (kind == null || path == null) ? List.of() : List.of(new FileChange(kind, path, false));
  }

  private static List<FileChange> ofPair(
      Kind first, @Nullable Path source, Kind second, @Nullable Path destination) {
    if (source == null || destination == null || !exists(source)) {
      return List.of();
    }
    boolean isTree = Files.isDirectory(source, LinkOption.NOFOLLOW_LINKS);
    return List.of(
        new FileChange(first, source, isTree), new FileChange(second, destination, isTree));
  }

  /** Returns the change that native code makes, given the name or the URL of its database. */
  static List<FileChange> ofDatabase(String name) {
    boolean isUri = name.startsWith("file:");
    String file =
        name.replaceFirst("^(jdbc:duckdb:|file:(//[^/]*)?)", "")
            .split(isUri ? "[?#]" : "[?;]", 2)[0];
    if (isUri) {
      file =
          URLDecoder.decode(
              file.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"),
              StandardCharsets.UTF_8);
    }
    Path path =
        targetOf(
            file.startsWith("~/") ? System.getProperty("user.home") + file.substring(1) : file);
    return (path == null
            || file.isEmpty()
            || file.startsWith(":memory:")
            || name.matches(".*[?&]mode=(memory|ro)\\b.*"))
        ? List.of()
        : List.of(new FileChange(Kind.WRITE, path, true));
  }

  /** Returns true if the call fails or has no result that lasts. */
  boolean changesNothing() {
    if (WITHOUT_CONTENTS.stream().anyMatch(path::startsWith)) {
      return true;
    } else if (!exists(path)) {
      // The first attempt of mkdirs has no parent.
      return kind == Kind.ALTER || kind == Kind.REMOVE || !exists(path.resolveSibling("."));
    } else if (isTree || !Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      return kind == Kind.CREATE;
    }
    String[] entries = path.toFile().list();
    return kind == Kind.CREATE
        || kind == Kind.WRITE
        || (kind != Kind.ALTER && entries != null && entries.length > 0);
  }

  static boolean exists(Path path) {
    return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
  }

  /** Returns the file that a name stands for in a {@code SecureDirectoryStream} of the JDK. */
  private static @Nullable Object resolve(@Nullable Object stream, @Nullable Object name) {
    Object inner = stream == null ? null : Reflective.field(stream, "ds");
    return (inner != null
            && Reflective.field(inner, "dir") instanceof Path directory
            && name instanceof Path path)
        ? directory.resolve(path)
        : name;
  }

  /** Takes the options of a channel, the mode of a random access file, or the flag to append. */
  private static @Nullable Kind kindOfOpening(@Nullable Object detail) {
    if (detail instanceof Boolean appends) {
      return appends ? Kind.WRITE : Kind.REPLACE;
    } else if (!(detail instanceof Set<?> options)) {
      return (detail instanceof Integer mode && (mode & READ_WRITE) != 0) ? Kind.WRITE : null;
    } else if (!options.contains(StandardOpenOption.WRITE)
        && !options.contains(StandardOpenOption.APPEND)) {
      return options.contains(StandardOpenOption.DELETE_ON_CLOSE) ? Kind.REMOVE : null;
    } else if (options.contains(StandardOpenOption.CREATE_NEW)) {
      return Kind.CREATE;
    } else {
      return options.contains(StandardOpenOption.TRUNCATE_EXISTING) ? Kind.REPLACE : Kind.WRITE;
    }
  }

  /** Returns the real path of a name, a {@code File} or a {@code Path}. */
  static @Nullable Path targetOf(@Nullable Object file) {
    Path path = pathOf(file);
    return path == null ? null : real(path);
  }

  private static @Nullable Path entryOf(@Nullable Object file) {
    Path path = pathOf(file);
    Path parent =
        (path != null && Files.isSymbolicLink(path)) ? path.toAbsolutePath().getParent() : null;
    return (path == null || parent == null)
        ? targetOf(file)
        : real(parent).resolve(path.getFileName());
  }

  private static @Nullable Path pathOf(@Nullable Object file) {
    try {
      if (file instanceof Path path) {
        return path.getFileSystem().equals(FileSystems.getDefault()) ? path : null;
      }
      return (file instanceof File || file instanceof String) ? Path.of(file.toString()) : null;
    } catch (InvalidPathException e) {
      return null; // The JDK refuses it too.
    }
  }

  /** Resolves the links in the part of a path that exists. */
  static Path real(Path path) {
    try {
      return path.toFile().getCanonicalFile().toPath();
    } catch (IOException e) {
      return path.toAbsolutePath().normalize();
    }
  }
}
