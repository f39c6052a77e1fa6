package dev.redflag.scan.change;

import dev.redflag.analysis.file.Directories;
import dev.redflag.analysis.scan.BaseCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The change since the merge base with a revision. It keeps the base's classes in a private
 * directory until it is closed. The message of each exception is a clause that says what the user
 * can do.
 */
public final class Diff implements AutoCloseable {
  private final String revision;
  private final Path scratch;
  private final Edits edits;

  /** Guarded by this object. */
  private final Map<Path, BaseCode> compared = new HashMap<>();

  /** The names of the changed constants that are known so far. Guarded by this object. */
  private final Set<String> constants = new HashSet<>();

  private Diff(String revision, Path scratch, Edits edits) {
    this.revision = revision;
    this.scratch = scratch;
    this.edits = edits;
  }

  /** Asks the repository that contains a directory, and changes nothing in it. */
  public static Diff since(String revision, Path directory) throws IOException {
    Path scratch = Files.createTempDirectory("redflag-base-").toRealPath();
    try {
      return new Diff(revision, scratch, new Edits(revision, directory.toAbsolutePath(), scratch));
    } catch (IOException e) {
      Directories.delete(scratch.toFile());
      throw e;
    }
  }

  public String revision() {
    return revision;
  }

  /**
   * Compiles the base of some directories and jars, and compares the two.
   *
   * @param classPath what their code was compiled against
   * @param jdk the home of the compiler
   */
  public synchronized BaseCode baseOf(List<Path> code, List<Path> classPath, Path jdk)
      throws IOException {
    List<Path> all = Stream.concat(code.stream(), classPath.stream()).distinct().toList();
    BaseCode base = BaseCode.UNCHANGED;
    // The compiler copies a constant into each class that uses it, in any module.
    for (int count = -1; count < constants.size(); ) {
      count = constants.size();
      base = BaseCode.UNCHANGED;
      for (Path root : code) {
        base = base.plus(baseOfRoot(root, all, jdk));
      }
      if (count < constants.size()) {
        compared.clear();
      }
    }
    return new BaseCode(
        ChangedMembers.withUsers(base.change(), code), base.copies(), base.obstacle());
  }

  private BaseCode baseOfRoot(Path root, List<Path> classPath, Path jdk) throws IOException {
    BaseCode known = compared.get(root);
    if (known == null) {
      BaseCompiler compiler =
          new BaseCompiler(edits, Files.createTempDirectory(scratch, "code"), classPath, jdk);
      known = new BaseOfRoot(edits, root, compiler, constants).find();
      compared.put(root, known);
    }
    return known;
  }

  @Override
  public void close() {
    Directories.delete(scratch.toFile());
  }
}
