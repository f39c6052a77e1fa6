package dev.redflag.agent.guard;

import dev.redflag.agent.tests.Reflective;
import dev.redflag.instrument.output.FilePatch;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a call that {@link FilePatch} reports is about to do.
 *
 * @param path the real path of the file
 * @param destination the new name, if the file is moved or linked
 */
public record FileChange(Kind kind, Path path, @Nullable Path destination) {
  private static final int READ_WRITE = 2;

  /** How a call depends on whether its file exists. */
  public enum Kind {
    /** It changes the file, or else creates it. */
    WRITE,
    /** It creates the file, or else fails. */
    CREATE,
    /** It changes or removes the file, or else fails. */
    ALTER
  }

  /** Returns the change of a call, or null if it changes no file of the default file system. */
  public static @Nullable FileChange of(String method, Object file, @Nullable Object detail) {
    if (file instanceof SecureDirectoryStream<?> && detail instanceof Object[] arguments) {
      Object other = arguments.length > 1 ? arguments[1] : null;
      return of(
          method,
          resolve(file, arguments[0]),
          arguments.length > 2 ? resolve(arguments[1], arguments[2]) : other);
    }
    // A deletion or a move changes a link itself, and all else changes its target.
    return switch (method) {
      case "move", "renameTo" -> of(Kind.ALTER, entryOf(file), entryOf(detail));
      case "createLink" -> of(Kind.ALTER, targetOf(detail), entryOf(file));
      case "copy" -> of(Kind.WRITE, entryOf(detail), null);
      case "delete", "deleteIfExists", "deleteFile", "deleteDirectory" ->
          of(Kind.ALTER, entryOf(file), null);
      case "deleteOnExit" -> of(Kind.WRITE, entryOf(file), null);
      case "mkdir", "createNewFile", "createTempFile", "createDirectory", "createSymbolicLink" ->
          of(Kind.CREATE, entryOf(file), null);

      case FilePatch.DATABASE -> of(Kind.WRITE, targetOf(fileOfDatabase(file.toString())), null);
      case "truncate" -> of(Kind.ALTER, targetOf(Reflective.field(file, "path")), null);
      default -> {
        if (method.startsWith("set")) {
          yield of(Kind.ALTER, targetOf(file), null);
        }
        yield opensForWriting(detail) ? of(Kind.WRITE, targetOf(file), null) : null;
      }
    };
  }

  private static @Nullable FileChange of(Kind kind, @Nullable Path path, @Nullable Path other) {
    return path == null ? null : new FileChange(kind, path, other);
  }

  /** Returns the file in the name or the URL of a native database, or null if it has none. */
  private static @Nullable String fileOfDatabase(String name) {
    String file = name.replaceFirst("^(jdbc:duckdb:|file:(//(?=/))?)", "").split("[?;]", 2)[0];
    return (file.isEmpty() || file.startsWith(":memory:") || name.contains("mode=memory"))
        ? null
        : file;
  }

  /** Returns the file that a name stands for in a {@code SecureDirectoryStream} of the JDK. */
  private static Object resolve(Object stream, Object name) {
    Object inner = Reflective.field(stream, "ds");
    return (inner != null
            && Reflective.field(inner, "dir") instanceof Path directory
            && name instanceof Path path)
        ? directory.resolve(path)
        : name;
  }

  /** Takes the options of a channel, the mode of a random access file, or the flag to append. */
  private static boolean opensForWriting(@Nullable Object detail) {
    if (detail instanceof Set<?> options) {
      return options.contains(StandardOpenOption.WRITE)
          || options.contains(StandardOpenOption.APPEND)
          || options.contains(StandardOpenOption.DELETE_ON_CLOSE);
    }
    return detail instanceof Integer mode ? (mode & READ_WRITE) != 0 : detail instanceof Boolean;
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
