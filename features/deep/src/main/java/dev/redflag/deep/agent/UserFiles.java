package dev.redflag.deep.agent;

import dev.redflag.agent.options.BuildLayout;
import dev.redflag.agent.tests.Reflective;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the changes to files that a repetition could lose: those that existed before the
 * tests, outside the build's and the temporary directories. Safe for use by several threads.
 */
final class UserFiles {
  private static final int READ_WRITE = 2;

  private final long since;
  private final Consumer<Path> onAppend;
  private final Path workingDirectory = real(Path.of(""));
  private final List<Path> builds = new ArrayList<>();
  private final List<Path> temporary = new ArrayList<>();

  /** Whether a file is the user's, as decided before its first change. */
  private final Map<Path, Boolean> isOld = new ConcurrentHashMap<>();

  /**
   * Creates the classification.
   *
   * @param since when the ordinary run started, in milliseconds since the epoch
   * @param oldFiles the files that are older, although they were modified later
   * @param onAppend gets each of the user's files that is about to lose its old time
   */
  UserFiles(
      List<BuildLayout.Output> outputs, long since, Set<String> oldFiles, Consumer<Path> onAppend) {
    this.onAppend = onAppend;
    this.since = since;
    oldFiles.forEach(file -> isOld.put(Path.of(file), true));
    outputs.forEach(output -> builds.add(real(output.path())));
    for (String directory :
        List.of(System.getProperty("java.io.tmpdir"), "/tmp", "/dev", "/proc")) {
      temporary.add(real(Path.of(directory)));
    }
  }

  /** Returns the effect of a call that {@link FilePatch} reports, or null if it does not count. */
  @Nullable OutsideEffect effectOf(String method, Object file, @Nullable Object detail) {
    if (file instanceof SecureDirectoryStream<?> && detail instanceof Object[] arguments) {
      Object other = arguments.length > 1 ? arguments[1] : null;
      return effectOf(
          method,
          resolve(file, arguments[0]),
          arguments.length > 2 ? resolve(arguments[1], arguments[2]) : other);
    }
    // A deletion or a move changes a link itself, and all else changes its target.
    List<@Nullable Path> changed =
        switch (method) {
          case "move", "renameTo" -> Arrays.asList(entryOf(file), entryOf(detail));
          case "copy" -> Collections.singletonList(entryOf(detail));
          case "delete", "deleteIfExists", "deleteOnExit", "deleteFile", "deleteDirectory" ->
              Collections.singletonList(entryOf(file));
          case "truncate" -> Collections.singletonList(targetOf(Reflective.field(file, "path")));
          default -> Collections.singletonList(opensForWriting(detail) ? targetOf(file) : null);
        };
    Path lost = null;
    for (Path path : changed) {
      if (path != null && !isScratch(path) && isUsers(path)) {
        if (keepsContent(detail)) {
          onAppend.accept(path);
        } else if (lost == null) {
          lost = path;
        }
      }
    }
    return lost == null ? null : OutsideEffect.ofFile(lost);
  }

  /** Returns the file that a call of {@link FilePatch} opens in order to replace its content. */
  static @Nullable Path overwrittenBy(Object file, @Nullable Object detail) {
    return (opensForWriting(detail) && !keepsContent(detail)) ? targetOf(file) : null;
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

  private static boolean keepsContent(@Nullable Object detail) {
    return Boolean.TRUE.equals(detail)
        || (detail instanceof Set<?> options
            && (options.contains(StandardOpenOption.CREATE_NEW)
                || (options.contains(StandardOpenOption.APPEND)
                    && !options.contains(StandardOpenOption.DELETE_ON_CLOSE))));
  }

  private static @Nullable Path targetOf(@Nullable Object file) {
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
  private static Path real(Path path) {
    try {
      return path.toFile().getCanonicalFile().toPath();
    } catch (IOException e) {
      return path.toAbsolutePath().normalize();
    }
  }

  private boolean isScratch(Path path) {
    return builds.stream().anyMatch(path::startsWith)
        || temporary.stream()
            .anyMatch(directory -> path.startsWith(directory) && !isInProject(path, directory))
        || Stream.iterate(path, Objects::nonNull, Path::getParent).anyMatch(this::isBuildDirectory);
  }

  /** A project may itself lie in a temporary directory, as a checkout on a CI machine does. */
  private boolean isInProject(Path path, Path temporaryDirectory) {
    int depth = temporaryDirectory.getNameCount();
    return workingDirectory.startsWith(temporaryDirectory)
        && workingDirectory.getNameCount() > depth
        && path.getNameCount() > depth
        && path.getName(depth).equals(workingDirectory.getName(depth));
  }

  /**
   * A build directory that contains the project belongs to another build, unless tests run in it.
   */
  private boolean isBuildDirectory(Path directory) {
    boolean isOutput =
        (directory.endsWith("target") && hasSibling(directory, "pom.xml", "build.sbt"))
            || (directory.endsWith("build")
                && hasSibling(directory, "build.gradle", "build.gradle.kts", "build.xml"));
    return isOutput
        && !(workingDirectory.startsWith(directory)
            && hasSibling(
                workingDirectory.resolve("."), "pom.xml", "build.gradle", "build.gradle.kts"));
  }

  private static boolean hasSibling(Path path, String... names) {
    return Stream.of(names).anyMatch(name -> path.resolveSibling(name).toFile().isFile());
  }

  /** A directory's own time changes with each new file, so its files decide. */
  private boolean isUsers(Path path) {
    Boolean known = isOld.get(path);
    if (known == null) {
      File file = path.toFile();
      File[] children = file.listFiles();
      known =
          (file.exists() && file.lastModified() < since)
              || (children != null
                  && Stream.of(children)
                      .anyMatch(
                          child ->
                              !Files.isSymbolicLink(child.toPath()) && isUsers(child.toPath())));
      isOld.put(path, known);
    }
    return known;
  }
}
