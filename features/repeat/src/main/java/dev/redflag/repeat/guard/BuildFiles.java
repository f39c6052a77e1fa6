package dev.redflag.repeat.guard;

import dev.redflag.agent.options.BuildLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Knows whose a file is. The ordinary run records that in a file, and each repetition starts from a
 * copy. No time stamp counts, because a step of the build may have modified or replaced an old
 * file. Safe for use by several threads.
 */
public final class BuildFiles {
  private static final String RECORD = "files.log";

  private static final Pattern COMPANION =
      Pattern.compile(".*[.-](db|journal|wal|shm|lck|log|tmp|new|old|backup|tempFile|newFile)");

  private enum Fact {
    /** The file holds or held data of the user, wherever it is. */
    USERS,
    /** A test has created the file or the directory. */
    CREATED,
    /** A test has removed a file that it had created, and whose name has this form. */
    TEMPORARY
  }

  private final @Nullable Journal record;
  private final Map<Fact, Set<Path>> facts = new EnumMap<>(Fact.class);
  private final Path workingDirectory;
  private final List<Path> named;
  private final List<Path> builds = new ArrayList<>();
  private final List<Path> temporary;

  /** Reads the record in a directory. Without a directory, only this JVM has the record. */
  BuildFiles(
      @Nullable Path directory,
      Path workingDirectory,
      List<BuildLayout.Output> outputs,
      List<Path> named)
      throws IOException {
    this.record = directory == null ? null : new Journal(directory.resolve(RECORD));
    this.workingDirectory = FileChange.real(workingDirectory);
    this.named = named.stream().map(FileChange::real).toList();
    this.temporary =
        Stream.of(System.getProperty("java.io.tmpdir"), "/tmp", "/dev/shm")
            .map(name -> FileChange.real(Path.of(name)))
            .toList();
    for (BuildLayout.Output output : outputs) {
      Path path = FileChange.real(output.path());
      if (output.module() != null) { // The user may name any directory as the project's code.
        boolean isInMavens = path.endsWith("test-classes") && !hasSibling(path, "pom.xml");
        builds.add(isInMavens ? Objects.requireNonNull(path.getParent()) : path);
      }
    }
    for (Journal.Entry entry : record == null ? List.<Journal.Entry>of() : record.read()) {
      pathsOf(Fact.valueOf(entry.fact())).add(entry.path());
    }
    Stream.of(Fact.values()).forEach(this::pathsOf);
  }

  /** Gives the record in the directory of an ordinary run to a repetition. */
  public static void copyRecord(Path from, Path to) throws IOException {
    if (Files.exists(from.resolve(RECORD))) {
      Files.copy(from.resolve(RECORD), to.resolve(RECORD));
    }
  }

  /** Returns what the tests of an ordinary run have created, given its directory. */
  public static List<Path> createdIn(Path directory) throws IOException {
    return new Journal(directory.resolve(RECORD))
        .read().stream()
            .filter(entry -> entry.fact().equals(Fact.CREATED.name()))
            .map(Journal.Entry::path)
            .toList();
  }

  private Set<Path> pathsOf(Fact fact) {
    return facts.computeIfAbsent(fact, key -> ConcurrentHashMap.newKeySet());
  }

  private void add(Fact fact, Path path) throws IOException {
    if (pathsOf(fact).add(path) && record != null) {
      record.add(fact.name(), path);
    }
  }

  /**
   * Notes what a change of the ordinary run says about its file. What a logger creates outside the
   * temporary directories stays unknown, so that the logs of a repetition never go there.
   */
  void learn(FileChange change) throws IOException {
    Path path = change.path();
    if (change.changesNothing() || isUsers(path) || isInBuildDirectory(path)) {
      return;
    } else if (isBelow(path, pathsOf(Fact.CREATED))) {
      if (change.kind() == FileChange.Kind.REMOVE && pathsOf(Fact.CREATED).contains(path)) {
        add(Fact.TEMPORARY, formOf(path));
      }
      return;
    }
    // Many tests replace what they have left in a temporary directory in an earlier build.
    boolean isReplaced =
        (change.kind() == FileChange.Kind.REPLACE || change.kind() == FileChange.Kind.REMOVE)
            && !change.isTree()
            && !isSpecial(path);
    boolean isNew = !FileChange.exists(path);
    if (isInTemporaryDirectory(path)
        ? (isNew || isReplaced)
        : (isNew && Caller.ofCurrentThread() != Caller.LOGGER)) {
      add(Fact.CREATED, path);
    }
  }

  /** Notes a file that counts as created by the build. */
  void addOwn(Path path) throws IOException {
    if (!isBelow(path, pathsOf(Fact.CREATED)) && !isInBuildDirectory(path)) {
      add(Fact.CREATED, path);
    }
  }

  /** Notes a file that stays the user's, even if a test deletes it and creates it again. */
  void addUsers(FileChange change) throws IOException {
    if (change.isTree() || !Files.isDirectory(change.path())) {
      add(Fact.USERS, change.path());
    }
  }

  /** Returns true if the user has named a file, its directory or its database. */
  boolean isNamed(Path path) {
    return named.stream().anyMatch(path::startsWith)
        || (isCompanion(path, named.stream())
            && (!FileChange.exists(path) || isBelow(path, pathsOf(Fact.CREATED))));
  }

  /** Returns true if a change concerns only files of the build, all of which can be restored. */
  boolean isOfBuild(FileChange change) {
    Path path = change.path();
    if (isUsers(path)
        || (change.isTree()
            && pathsOf(Fact.USERS).stream().anyMatch(old -> old.startsWith(path)))) {
      return false;
    } else if (change.kind() != FileChange.Kind.REMOVE && hasOtherNames(path)) {
      return false;
    }
    // Another process may be reading an old pipe.
    return isBelow(path, pathsOf(Fact.CREATED))
        || (isInBuildDirectory(path) && !isSpecial(path))
        || (!FileChange.exists(path) && isCompanion(path, pathsOf(Fact.CREATED).stream()));
  }

  /** Returns true if a file does not exist, and would be a temporary one. */
  boolean isNewTemporary(Path path) {
    return !FileChange.exists(path)
        && !isUsers(path)
        && (isInTemporaryDirectory(path) || pathsOf(Fact.TEMPORARY).contains(formOf(path)));
  }

  /** Returns a path without what differs between temporary files: all but the extension. */
  private static Path formOf(Path path) {
    String name = String.valueOf(path.getFileName());
    return path.resolveSibling(name.replaceFirst("^.[^.]*(.*\\.)?", "_").replaceAll("\\d+", "0"));
  }

  /** Returns what the user must name in order to allow a change. */
  Path nameForConsent(Path path) {
    Path parent = path.getParent();
    Path chosen = path;
    if (parent != null && !FileChange.exists(path) && !isUsers(path)) {
      // A new file has another name in each run.
      Stream<Path> databases =
          Stream.ofNullable(parent.toFile().list())
              .flatMap(Stream::of)
              .map(parent::resolve)
              .filter(file -> isCompanion(path, Stream.of(file)));
      chosen =
          databases
              .sorted()
              .findFirst()
              .orElse(
                  (parent.equals(workingDirectory) || Consent.isTooWide(parent)) ? path : parent);
    }
    // A database of Derby is a whole directory.
    return ancestorsOf(chosen)
        .filter(directory -> directory.resolve("service.properties").toFile().isFile())
        .filter(directory -> directory.resolve("seg0").toFile().isDirectory())
        .findFirst()
        .orElse(chosen);
  }

  /** A database keeps its journal and its lock beside its file, under the same first name. */
  private static boolean isCompanion(Path path, Stream<Path> databases) {
    return COMPANION.matcher(path.toString()).matches()
        && databases.anyMatch(file -> stemOf(file).equals(stemOf(path)));
  }

  private static Path stemOf(Path file) {
    return file.resolveSibling(String.valueOf(file.getFileName()).replaceFirst("(?<=.)\\..*", ""));
  }

  private boolean isUsers(Path path) {
    return isBelow(path, pathsOf(Fact.USERS));
  }

  /** A change of a hard link also changes its other names, which may be anywhere. */
  private static boolean hasOtherNames(Path path) {
    try {
      return Files.isRegularFile(path)
          && path.getFileSystem().supportedFileAttributeViews().contains("unix")
          && (int) Files.getAttribute(path, "unix:nlink") > 1;
    } catch (IOException e) {
      return Files.exists(path); // Another thread may have removed it.
    }
  }

  private static boolean isSpecial(Path path) {
    return Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path);
  }

  static boolean isBelow(Path path, Set<Path> roots) {
    return ancestorsOf(path).anyMatch(roots::contains);
  }

  private static Stream<Path> ancestorsOf(Path path) {
    return Stream.iterate(path, Objects::nonNull, Path::getParent);
  }

  /** A project may itself lie in a temporary directory, as a checkout on a CI machine does. */
  private boolean isInTemporaryDirectory(Path path) {
    for (Path directory : temporary) {
      int depth = directory.getNameCount();
      boolean hasProject =
          workingDirectory.startsWith(directory) && workingDirectory.getNameCount() > depth;
      if (path.startsWith(directory)
          && path.getNameCount() > depth
          && !(hasProject && path.getName(depth).equals(workingDirectory.getName(depth)))) {
        return true;
      }
    }
    return false;
  }

  private boolean isInBuildDirectory(Path path) {
    return builds.stream().anyMatch(path::startsWith)
        || ancestorsOf(path).anyMatch(this::isBuildDirectory);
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
}
