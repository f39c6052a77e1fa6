package dev.redflag.analysis.file;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Lists and deletes the directories through which JVMs exchange files. */
@NullMarked
public final class Directories {
  private Directories() {}

  /** Returns the entries whose names match a glob, in no particular order. */
  public static List<Path> list(Path directory, String glob) throws IOException {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, glob)) {
      entries.forEach(found::add);
    }
    return found;
  }

  /** Deletes what it can of a tree, and follows no link. A JVM may still be using a file. */
  public static void delete(File root) {
    File[] children = Files.isSymbolicLink(root.toPath()) ? null : root.listFiles();
    for (File child : children == null ? new File[0] : children) {
      delete(child);
    }
    root.delete();
  }
}
