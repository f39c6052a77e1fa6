package dev.redflag.scan.change;

import dev.redflag.analysis.file.Directories;
import dev.redflag.analysis.scan.Change;
import dev.redflag.scan.code.ClassInputs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The edits of source files since the merge base with a revision, whether committed or not. The
 * message of each exception is a clause that says what the user can do.
 */
public final class Diff {
  private static final List<String> SOURCES = List.of("*.java", "*.kt", "*.groovy", "*.scala");
  private static final Pattern HUNK = Pattern.compile("@@ -\\S+ \\+(\\d+)(?:,(\\d+))? @@");

  /** A project may not ignore the sources that its build generates. */
  private static final Pattern GENERATED = Pattern.compile("(^|/)(target|build)/generated");

  private static final String UNSHALLOW =
      "This clone is shallow: run git fetch --unshallow, or give actions/checkout the input fetch-depth: 0";

  private final String revision;
  private final List<EditedFile> files;

  private Diff(String revision, List<EditedFile> files) {
    this.revision = revision;
    this.files = files;
  }

  /** Asks the repository that contains a directory, and changes nothing in it. */
  public static Diff since(String revision, Path directory) throws IOException {
    Path scratch = Files.createTempDirectory("redflag-git-").toAbsolutePath();
    try {
      Git.Reply top =
          new Git(directory.toAbsolutePath(), scratch, Map.of())
              .run("rev-parse", "--show-toplevel");
      if (!top.isSuccess()) {
        throw new IOException(
            "the option since needs a Git work tree, but git finds none at '%s' (%s). Run the build in a clone, or remove the option"
                .formatted(directory.toAbsolutePath(), top.error()));
      }
      Git git = new Git(Path.of(top.output().strip()), scratch, Map.of());
      String base = mergeBase(revision, git);
      String patch =
          withNewFiles(git)
              .require(
                  forSources(
                      "diff",
                      "--unified=0",
                      "--inter-hunk-context=0",
                      "--ignore-all-space",
                      "--find-renames",
                      "-l0",
                      "--diff-filter=d",
                      "--text",
                      "--no-color",
                      "--no-ext-diff",
                      "--no-textconv",
                      "--no-prefix",
                      base));
      return new Diff(revision, parse(patch, git.directory()));
    } finally {
      Directories.delete(scratch.toFile());
    }
  }

  private static String[] forSources(String... arguments) {
    return Stream.of(List.of(arguments), List.of("--"), SOURCES)
        .flatMap(List::stream)
        .toArray(String[]::new);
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
        Stream.of(
                git.require(forSources("ls-files", "--others", "--exclude-standard", "-z"))
                    .split("\0", -1))
            .filter(name -> !name.isEmpty() && !GENERATED.matcher(name).find())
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

  private static List<EditedFile> parse(String patch, Path root) throws IOException {
    List<EditedFile> files = new ArrayList<>();
    // Every line of a file has a prefix in a patch, so none can pass for a header.
    for (String section : ("\n" + patch).split("\ndiff --git ", -1)) {
      String[] parts = section.split("\n(?=@@ )", -1);
      if (parts.length == 1) {
        continue;
      }
      List<EditedFile.Hunk> hunks = new ArrayList<>();
      for (int i = 1; i < parts.length; i++) {
        Matcher header = HUNK.matcher(parts[i]);
        if (!header.lookingAt()) {
          throw new IOException("git diff printed a hunk that Redflag cannot read");
        }
        int count = header.group(2) == null ? 1 : Integer.parseInt(header.group(2));
        hunks.add(
            new EditedFile.Hunk(
                Integer.parseInt(header.group(1)) + (count == 0 ? 1 : 0),
                count,
                parts[i]
                    .lines()
                    .filter(line -> line.startsWith("-"))
                    .map(line -> line.substring(1))
                    .toList()));
      }
      String name = parts[0].substring(parts[0].lastIndexOf("\n+++ ") + "\n+++ ".length()).strip();
      Path file =
          root.resolve(
              name.startsWith("\"")
                  ? name.substring(1, name.length() - 1).translateEscapes()
                  : name);
      files.add(
          new EditedFile(
              String.valueOf(file.getFileName()),
              new String(Files.readAllBytes(file), StandardCharsets.UTF_8),
              hunks));
    }
    return files;
  }

  public String revision() {
    return revision;
  }

  /** Returns the changed members of the classes in some directories and jars. */
  public Change changeIn(List<Path> code) throws IOException {
    return files.isEmpty() ? Change.NONE : ChangedMembers.of(files, ClassInputs.bytesOf(code));
  }
}
