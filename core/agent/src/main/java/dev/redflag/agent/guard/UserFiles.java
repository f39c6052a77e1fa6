package dev.redflag.agent.guard;

import dev.redflag.agent.options.BuildLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides which files a repetition may change: those in the build's and the temporary directories,
 * those that a test has created before, and those that the user has named. No time stamp counts,
 * because a step of the build may have modified or replaced an old file. Safe for several threads.
 */
final class UserFiles {
  private static final Pattern COMPANION =
      Pattern.compile(".*[.-](db|journal|wal|shm|lck|log|tmp|new|old|backup|tempFile|newFile)");

  /** Other files in {@code /dev} and {@code /proc} control devices or the system. */
  private static final List<String> SCRATCH =
      List.of(
          "/tmp", "/proc/self", "/dev/shm", "/dev/null", "/dev/tty", "/dev/stdout", "/dev/stderr");

  private final BuildRecord record;
  private final boolean isFirstRun;
  private final Path workingDirectory;
  private final List<Path> allowed;
  private final List<Path> builds = new ArrayList<>();
  private final List<Path> temporary = new ArrayList<>();
  private final Set<Path> old = ConcurrentHashMap.newKeySet();
  private final Set<Path> created = ConcurrentHashMap.newKeySet();

  /** Creates the rule. In the first run, no other JVM of the build has run the same tests. */
  UserFiles(
      BuildRecord record,
      Path workingDirectory,
      List<BuildLayout.Output> outputs,
      List<Path> allowed,
      boolean isFirstRun) {
    this.record = record;
    this.isFirstRun = isFirstRun;
    this.workingDirectory = FileChange.real(workingDirectory);
    this.allowed = allowed.stream().map(FileChange::real).toList();
    record.subjectsOf(BuildRecord.Fact.OLD).forEach(file -> old.add(Path.of(file)));
    record.subjectsOf(BuildRecord.Fact.CREATED).forEach(file -> created.add(Path.of(file)));
    for (BuildLayout.Output output : outputs) {
      Path path = FileChange.real(output.path());
      if (output.module() != null) { // The user may name any directory as the project's code.
        boolean isInMavens = path.endsWith("test-classes") && !hasSibling(path, "pom.xml");
        builds.add(isInMavens ? Objects.requireNonNull(path.getParent()) : path);
      }
    }
    temporary.add(FileChange.real(Path.of(System.getProperty("java.io.tmpdir"))));
    SCRATCH.forEach(name -> temporary.add(FileChange.real(Path.of(name))));
  }

  /**
   * Returns the effect of a change, or null if it is allowed.
   *
   * @param isRepeated whether a repetition makes it. Only other code may add a file to a directory
   *     of the user, where something else may act on each new file.
   */
  @Nullable Effect effectOf(FileChange change, boolean isRepeated) throws IOException {
    Path path = change.path();
    Path destination = change.destination();
    if (destination == null) {
      return effectOf(change.kind(), path, isRepeated);
    } else if (!exists(path)) {
      return null;
    } else if (isUsers(path) || old.stream().anyMatch(file -> file.startsWith(path))) {
      if (!isRepeated) {
        noteOld(path);
        noteOld(destination);
      }
      return effectOn(path);
    }
    return effectOf(FileChange.Kind.WRITE, destination, isRepeated);
  }

  private @Nullable Effect effectOf(FileChange.Kind kind, Path path, boolean isRepeated)
      throws IOException {
    boolean exists = exists(path); // Another thread notes a file before it creates it.
    if (!isUsers(path) || kind == (exists ? FileChange.Kind.CREATE : FileChange.Kind.ALTER)) {
      return null;
    } else if (exists || isBelow(path, old)) {
      if (!isRepeated && !Files.isDirectory(path)) {
        noteOld(path); // It stays the user's if a test deletes it and creates it again.
      }
      return effectOn(path);
    } else if (!exists(path.resolveSibling("."))) {
      return null; // The call fails, as the first attempt of mkdirs does.
    } else if (!isRepeated || isCompanion(path) || (isFirstRun && isCreatedOnce(path))) {
      created.add(path);
      record.add(BuildRecord.Fact.CREATED, path.toString());
      return null;
    }
    Path parent = Objects.requireNonNull(path.getParent());
    Path named = parent.equals(workingDirectory) ? path : parent;
    boolean mayBeOfDatabase = COMPANION.matcher(path.toString()).matches();
    return effectOn(mayBeOfDatabase ? namesakesOf(path).sorted().findFirst().orElse(named) : named);
  }

  /** An ordinary run would also initialize a class, or create a database, exactly once. */
  private static boolean isCreatedOnce(Path path) {
    return Callers.includeDriver()
        ? (Callers.includeConnect()
            && wholeOf(path).equals(path)
            && namesakesOf(path).findAny().isEmpty())
        : Callers.includeInitializer();
  }

  /** Returns the existing files beside a file that have the same first name. */
  private static Stream<Path> namesakesOf(Path path) {
    return Stream.ofNullable(path.toFile().getParentFile().list())
        .flatMap(Stream::of)
        .map(path::resolveSibling)
        .filter(file -> stemOf(file).equals(stemOf(path)));
  }

  private void noteOld(Path path) throws IOException {
    if (old.add(path)) {
      record.add(BuildRecord.Fact.OLD, path.toString());
    }
  }

  /** A database keeps its journal and its lock beside its file, under the same first name. */
  private boolean isCompanion(Path path) {
    return COMPANION.matcher(path.toString()).matches()
        && Stream.concat(allowed.stream(), created.stream())
            .anyMatch(file -> stemOf(file).equals(stemOf(path)));
  }

  private static Path stemOf(Path file) {
    return file.resolveSibling(String.valueOf(file.getFileName()).replaceFirst("(?<=.)\\..*", ""));
  }

  private static Effect effectOn(Path path) {
    return new Effect(Effect.Kind.FILE, wholeOf(path).toString());
  }

  /** A database of Derby is a whole directory. */
  private static Path wholeOf(Path path) {
    return ancestorsOf(path)
        .filter(directory -> directory.resolve("service.properties").toFile().isFile())
        .filter(directory -> directory.resolve("seg0").toFile().isDirectory())
        .findFirst()
        .orElse(path);
  }

  /** Returns true unless the build has created a file, or the user has named it. */
  private boolean isUsers(Path path) {
    return !isAllowed(path) && (isBelow(path, old) || !(isScratch(path) || isBelow(path, created)));
  }

  boolean isAllowed(Path path) {
    return allowed.stream().anyMatch(path::startsWith);
  }

  private static boolean exists(Path path) {
    return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
  }

  private static boolean isBelow(Path path, Set<Path> roots) {
    return ancestorsOf(path).anyMatch(roots::contains);
  }

  private static Stream<Path> ancestorsOf(Path path) {
    return Stream.iterate(path, Objects::nonNull, Path::getParent);
  }

  private boolean isScratch(Path path) {
    return builds.stream().anyMatch(path::startsWith)
        || temporary.stream()
            .anyMatch(directory -> path.startsWith(directory) && !isInProject(path, directory))
        || ancestorsOf(path).anyMatch(this::isBuildDirectory);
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
}
