package dev.redflag.cli.confirm;

import dev.redflag.analysis.run.Run;
import dev.redflag.cli.status.CommandException;
import dev.redflag.report.binary.SessionReader;
import dev.redflag.report.binary.SessionWriter;
import dev.redflag.report.json.JsonKeys;
import dev.redflag.report.json.JsonReport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The file of findings that {@code confirm} reads. It is only ever replaced as a whole, and only if
 * the new version keeps all that it holds.
 */
@NullMarked
public final class FindingsFile {
  private final Path file;
  private final boolean session;
  private final @Nullable Set<PosixFilePermission> permissions;

  /** What the file must hold. */
  private byte[] content;

  /** Remembers the content of a regular file. */
  public FindingsFile(Path path) throws IOException {
    file = path.toRealPath();
    content = Files.readAllBytes(file);
    session = content.length > 0 && SessionReader.isSession(file);
    PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
    permissions = view == null ? null : view.readAttributes().permissions();
  }

  /**
   * Fails if {@link #update} could lose something or cannot succeed.
   *
   * @param run what was read from the file
   */
  public void requireUpdatable(Run run) throws CommandException, IOException {
    String problem = null;
    if (!Files.isWritable(file) || !Files.isWritable(file.resolveSibling("."))) {
      problem = "it or its directory is read-only";
    } else if (session && SessionReader.read(file).damage() != null) {
      problem = "it is incomplete, and its JVM may still be writing it";
    } else if (!session && content.length > 0) {
      Set<String> lost = JsonKeys.lostByRewriting(new String(content, StandardCharsets.UTF_8), run);
      problem = lost.isEmpty() ? null : "its key '" + lost.iterator().next() + "' would be lost";
    }
    if (problem != null) {
      throw CommandException.usage(
          "cannot update '" + file + "': " + problem + "; write to another file with --json");
    }
  }

  /** Replaces the findings, in the file's own format. */
  public synchronized void update(Run run) throws IOException {
    replace(
        to -> {
          if (session) {
            SessionWriter.write(run, to);
          } else {
            JsonReport.write(run, to);
          }
        });
  }

  /** Undoes what a rerun did to the file. A build usually overwrites or deletes its own report. */
  public synchronized void restore() throws IOException {
    if (!Files.isRegularFile(file) || !Arrays.equals(content, Files.readAllBytes(file))) {
      replace(to -> Files.write(to, content));
    }
  }

  /** Restores the file when this JVM ends, in case the user interrupts a rerun. */
  public void restoreAtExit() {
    Runnable task =
        () -> {
          try {
            restore();
          } catch (IOException e) {
            System.err.println("redflag: cannot restore '" + file + "' (" + e.getMessage() + ").");
          }
        };
    Runtime.getRuntime().addShutdownHook(new Thread(task, "redflag-confirm-restore"));
  }

  private interface Content {
    void writeTo(Path to) throws IOException;
  }

  private void replace(Content next) throws IOException {
    Path directory = Files.createDirectories(file.resolveSibling(".").normalize());
    Path unfinished = Files.createTempFile(directory, "." + file.getFileName(), ".tmp");
    try {
      next.writeTo(unfinished);
      if (permissions != null) {
        Files.setPosixFilePermissions(unfinished, permissions);
      }
      byte[] written = Files.readAllBytes(unfinished);
      Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
      content = written;
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }
}
