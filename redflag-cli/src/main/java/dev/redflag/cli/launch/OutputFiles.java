package dev.redflag.cli.launch;

import dev.redflag.cli.status.CommandException;
import dev.redflag.report.binary.ContainerFiles;
import dev.redflag.report.file.OutputKind;
import dev.redflag.report.folder.ReportFolder;
import dev.redflag.runtime.format.ContainerFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Files that are to be written at the end: what a run found must not be lost for a wrong path. */
public final class OutputFiles {
  private OutputFiles() {}

  /**
   * Refuses a file that cannot be written, or that is there and holds something else than a run
   * leaves; makes its folder.
   *
   * @param content what it is to hold, see {@link ContainerFormat}
   */
  public static void check(String name, int content) throws CommandException {
    check(name);
    try {
      if (!ContainerFiles.mayReplace(Path.of(name), content)) {
        String what = content == ContainerFormat.SESSION ? "session" : "trace";
        throw CommandException.usage(
            "'" + name + "' is there and is no " + what + "; name another file, or delete it");
      }
    } catch (IOException e) {
      throw CommandException.usage("cannot write '" + name + "'; check its path");
    }
  }

  /** Refuses a file that cannot be written; makes its folder. */
  public static void check(String name) throws CommandException {
    Path file = Path.of(name.replace("%p", "p"));
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
    } catch (IOException e) {
      throw CommandException.usage("cannot create the directory of '" + name + "'");
    }
    boolean isNew = !Files.exists(file);
    if (!isNew && !Files.isRegularFile(file) && !Files.isDirectory(file)) {
      return; // a pipe or device, which opening may disturb
    }
    try {
      Files.newByteChannel(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND).close();
      if (isNew) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw CommandException.usage("cannot write '" + name + "'; check its path");
    }
  }

  /** Refuses to replace a file of another kind. The file may be null. */
  public static void checkKind(Path file, OutputKind kind) throws CommandException {
    String objection;
    try {
      objection = file == null ? null : kind.objection(file);
    } catch (IOException e) {
      objection = "cannot read '" + file + "'; check its path";
    }
    if (objection != null) {
      throw CommandException.usage(objection);
    }
  }

  /** Refuses a report directory in which files of other kinds have the report's names. */
  public static void checkReport(Path directory) throws CommandException {
    if (directory != null) {
      checkKind(directory.resolve("index.html"), OutputKind.HTML);
      checkKind(directory.resolve(ReportFolder.JSON), OutputKind.JSON);
      checkKind(directory.resolve(ReportFolder.SARIF), OutputKind.SARIF);
      checkKind(directory.resolve(ReportFolder.JUNIT), OutputKind.JUNIT);
    }
  }
}
