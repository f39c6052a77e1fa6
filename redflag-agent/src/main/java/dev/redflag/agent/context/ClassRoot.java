package dev.redflag.agent.context;

import dev.redflag.instrument.sharing.SharedByDesign;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** Reads the class files of a directory or a jar, without calling a class loader of the program. */
public record ClassRoot(File root) implements SharedByDesign.ClassFiles {
  @Override
  public byte @Nullable [] read(String path) throws IOException {
    if (root.isDirectory()) {
      File file = new File(root, path);
      try (InputStream in = file.isFile() ? new FileInputStream(file) : null) {
        return in == null ? null : in.readAllBytes();
      }
    }
    try (ZipFile jar = new ZipFile(root)) {
      ZipEntry entry = jar.getEntry(path);
      return entry == null ? null : jar.getInputStream(entry).readAllBytes();
    }
  }
}
