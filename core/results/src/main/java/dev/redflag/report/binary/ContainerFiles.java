package dev.redflag.report.binary;

import dev.redflag.runtime.format.ContainerFormat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Files that a run is written into: what lies there may be something else, by a slip. */
public final class ContainerFiles {
  private ContainerFiles() {}

  /**
   * Whether a path may be written over: there is no file, or an empty one, or one that begins as a
   * file of that content does; or it is a pipe or a device.
   *
   * @param content see {@link ContainerFormat}
   */
  public static boolean mayReplace(Path file, int content) throws IOException {
    if (!Files.isRegularFile(file)) {
      return true;
    }
    byte[] head;
    try (InputStream in = Files.newInputStream(file)) {
      head = in.readNBytes(ContainerFormat.HEADER);
    }
    for (int i = 0; i < Math.min(head.length, ContainerFormat.MAGIC.length); i++) {
      if (head[i] != ContainerFormat.MAGIC[i]) {
        return false;
      }
    }
    return head.length < ContainerFormat.HEADER || head[ContainerFormat.HEADER - 1] == content;
  }
}
