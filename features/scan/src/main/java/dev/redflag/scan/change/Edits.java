package dev.redflag.scan.change;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Asks Git for the files that differ from a base, whether committed or not. It changes nothing. */
final class Edits {
  private static final Pattern SOURCE =
      Pattern.compile("(?s)(?!.*\\b(module|package)-info\\.java$).*\\.(java|kt|groovy|scala)");

  private static final String RESOURCES = "/resources/";

  /** A project may not ignore what its build generates. */
  private static final Pattern GENERATED =
      Pattern.compile("(^|/)(target|build)/(generated|resources)");

  private static final String UNSHALLOW =
      "This clone is shallow: run git fetch --unshallow, or give actions/checkout the input fetch-depth: 0";

  /** The two versions of a source file. One is null if the file was added or deleted. */
  record Edit(@Nullable SourceFile before, @Nullable SourceFile after) {}

  /**
   * A changed file of a directory of resources.
   *
   * @param name its path on the class path
   * @param before null if it was added
   * @param after null if it was deleted
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Resource(String name, byte @Nullable [] before, byte @Nullable [] after) {}

  final List<Edit> sources = new ArrayList<>();
  final List<Resource> resources = new ArrayList<>();

  private final Git git;
  private final String base;

  /** Reads the change, with a private directory that must stay until the last call. */
  Edits(String revision, Path directory, Path scratch) throws IOException {
    Git.Reply top = new Git(directory, scratch, Map.of()).run("rev-parse", "--show-toplevel");
    if (!top.isSuccess()) {
      throw new IOException(
          "the option since needs a Git work tree, but git finds none at '%s' (%s). Run the build in a clone, or remove the option"
              .formatted(directory, top.error()));
    }
    git = new Git(Path.of(top.output().strip()), scratch, Map.of());
    base = mergeBase(revision, git);
    Iterator<String> words =
        namesIn(
                withNewFiles(git)
                    .require(
                        "diff",
                        "--raw",
                        "--no-abbrev",
                        "-z",
                        "--find-renames",
                        "-l0",
                        "--no-ext-diff",
                        base))
            .iterator();
    while (words.hasNext()) {
      // The modes, the objects and the status. Only an object's name is safe in every locale.
      String[] header = words.next().split(" ", -1);
      char status = header[4].charAt(0);
      String first = words.next();
      String last = status == 'R' ? words.next() : first;
      add(
          first,
          (status == 'A' || header[0].equals(":160000")) ? null : header[2],
          status == 'D' ? null : last,
          last);
    }
  }

  private static Stream<String> namesIn(String output) {
    return Stream.of(output.split("\0", -1)).filter(name -> !name.isEmpty());
  }

  private static boolean isRelevant(String path) {
    return SOURCE.matcher(path).matches() || path.contains(RESOURCES);
  }

  private void add(String before, @Nullable String blob, @Nullable String after, String path)
      throws IOException {
    if (!isRelevant(path) || !hasName(before) || !hasName(path)) {
      return;
    }
    byte[] present = after == null ? null : read(after);
    if (after != null && present == null) {
      return;
    }
    byte[] past = blob == null ? null : git.bytes("cat-file", "blob", blob);
    if (SOURCE.matcher(path).matches()) {
      sources.add(new Edit(sourceOf(before, past), sourceOf(after, present)));
    } else {
      String name = path.substring(path.indexOf(RESOURCES) + RESOURCES.length());
      resources.add(new Resource(name, past, present));
    }
  }

  private static @Nullable SourceFile sourceOf(@Nullable String path, byte @Nullable [] bytes) {
    return (path == null || bytes == null) ? null : SourceFile.of(path, new String(bytes, UTF_8));
  }

  /** Returns null for a file that is not checked out. */
  private byte @Nullable [] read(String path) throws IOException {
    Path file = git.directory().resolve(path);
    return Files.isRegularFile(file) ? Files.readAllBytes(file) : null;
  }

  /** Returns false if this locale cannot name a file, so that no build in it has read that file. */
  private static boolean hasName(String path) {
    try {
      return !Path.of(path).toString().isEmpty();
    } catch (InvalidPathException e) {
      return false;
    }
  }

  /** Returns the present Java files that contain one of some words. */
  List<SourceFile> mentioning(Collection<String> words) throws IOException {
    List<String> command = new ArrayList<>(List.of("grep", "-l", "-z", "-w", "-F", "--no-color"));
    words.forEach(word -> command.addAll(List.of("-e", word)));
    command.addAll(List.of("--", "*.java"));
    return readAll(git.run(command.toArray(String[]::new)).output());
  }

  /** Returns the files that configure Lombok. */
  List<SourceFile> lombokSettings() throws IOException {
    return readAll(git.require("ls-files", "-z", "--", "*lombok.config"));
  }

  private List<SourceFile> readAll(String names) throws IOException {
    List<SourceFile> files = new ArrayList<>();
    for (String path : namesIn(names).filter(Edits::hasName).toList()) {
      Stream.ofNullable(sourceOf(path, read(path))).forEach(files::add);
    }
    return files;
  }

  private static String mergeBase(String revision, Git git) throws IOException {
    boolean isShallow = git.require("rev-parse", "--is-shallow-repository").strip().equals("true");
    if (revision.startsWith("-")
        || !git.run("rev-parse", "--verify", "--quiet", revision + "^{commit}").isSuccess()) {
      throw new IOException(
          "the option since names '"
              + revision
              + "', which is no revision of this repository. "
              + (isShallow
                  ? UNSHALLOW + ", which fetches all branches"
                  : "Correct the name, or run git fetch"));
    }
    Git.Reply base = git.run("merge-base", revision, "HEAD");
    if (!base.isSuccess()) {
      throw new IOException(
          "the option since names '"
              + revision
              + "', which has no common ancestor with HEAD. "
              + (isShallow ? UNSHALLOW : "Name the branch from which this one was created"));
    }
    return base.output().strip();
  }

  /** Adds untracked files to a copy of the index, so that Git also recognizes them as renames. */
  private static Git withNewFiles(Git git) throws IOException {
    String untracked =
        namesIn(git.require("ls-files", "--others", "--exclude-standard", "-z"))
            .filter(name -> isRelevant(name) && !GENERATED.matcher(name).find())
            .map(name -> ":(literal)" + name + '\0')
            .collect(Collectors.joining());
    Path index = gitPath(git, "index");
    Path copy = git.scratch().resolve("index");
    if (Files.exists(index)) {
      // Git compares the index's time with that of each file.
      Files.copy(index, copy, StandardCopyOption.COPY_ATTRIBUTES);
    }
    Git apart =
        new Git(
            git.directory(),
            git.scratch(),
            Map.of(
                "GIT_INDEX_FILE", copy.toString(),
                "GIT_OBJECT_DIRECTORY", git.scratch().resolve("objects").toString()));
    Path alternates =
        Files.createDirectories(git.scratch().resolve("objects/info")).resolve("alternates");
    Files.writeString(alternates, gitPath(git, "objects") + "\n");
    if (!untracked.isEmpty()) {
      Path list = Files.writeString(git.scratch().resolve("untracked"), untracked);
      apart.require(
          "add", "--intent-to-add", "--pathspec-file-nul", "--pathspec-from-file=" + list);
    }
    return apart;
  }

  private static Path gitPath(Git git, String name) throws IOException {
    return git.directory().resolve(git.require("rev-parse", "--git-path", name).strip());
  }
}
