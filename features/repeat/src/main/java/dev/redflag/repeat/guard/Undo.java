package dev.redflag.repeat.guard;

import dev.redflag.analysis.file.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Saves each file before a repetition first changes it, and restores all of them when the JVMs of
 * that repetition have ended. Safe for use by several threads.
 */
public final class Undo {
  /** Starts the name of a copy that stands for a whole tree. A missing copy stands for no file. */
  private static final String TREE = "tree-";

  /** Native code keeps these beside a database. */
  private static final List<String> JOURNALS = List.of("", "-journal", "-wal", "-shm", ".wal");

  private final Path directory;
  private final Journal journal;
  private final Set<FileChange> saved = new HashSet<>();

  /** What this JVM has created. Whatever exists below it is new too. */
  private final Set<Path> created = new HashSet<>();

  /** Uses the private directory of a repetition. */
  public Undo(Path session) {
    this.directory = session.resolve("undo");
    this.journal = new Journal(directory.resolve("journal"));
  }

  synchronized void save(FileChange change) throws IOException {
    boolean isDatabase = change.isTree() && change.kind() == FileChange.Kind.WRITE;
    for (String suffix : isDatabase ? JOURNALS : List.of("")) {
      Path path = Path.of(change.path() + suffix);
      FileChange key = new FileChange(FileChange.Kind.WRITE, path, change.isTree());
      boolean exists = FileChange.exists(path);
      if (saved.contains(key) || (exists && BuildFiles.isBelow(path, created))) {
        continue;
      }
      String name = (change.isTree() ? TREE : "") + UUID.randomUUID();
      Files.createDirectories(directory);
      if (exists) {
        copy(path, directory.resolve(name), change.isTree());
      } else {
        created.add(path);
      }
      journal.add(name, path);
      saved.add(key);
    }
  }

  private static void copy(Path from, Path to, boolean isTree) throws IOException {
    try (Stream<Path> files = Files.walk(from, isTree ? Integer.MAX_VALUE : 0)) {
      for (Path file : files.toList()) {
        Files.copy(
            file,
            to.resolve(from.relativize(file)),
            LinkOption.NOFOLLOW_LINKS,
            StandardCopyOption.COPY_ATTRIBUTES,
            StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  /**
   * Undoes the changes, the latest first, and returns the files that had existed before. A
   * directory to which something else has added a file stays.
   */
  public synchronized Set<Path> restore() throws IOException {
    Set<Path> restored = new HashSet<>();
    List<Journal.Entry> entries = journal.read();
    for (int i = entries.size() - 1; i >= 0; i--) {
      Path path = entries.get(i).path();
      Path copy = directory.resolve(entries.get(i).fact());
      boolean isTree = entries.get(i).fact().startsWith(TREE);
      boolean staysDirectory =
          !isTree
              && Files.isDirectory(copy, LinkOption.NOFOLLOW_LINKS)
              && Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
      if (isTree) {
        Directories.delete(path.toFile());
      }
      if (!FileChange.exists(copy)) {
        path.toFile().delete();
      } else if (!staysDirectory && FileChange.exists(path.resolveSibling("."))) {
        copy(copy, path, isTree);
        restored.add(path);
      }
    }
    Files.deleteIfExists(journal.file());
    return restored;
  }
}
