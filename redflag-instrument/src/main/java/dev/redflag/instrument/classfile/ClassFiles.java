package dev.redflag.instrument.classfile;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.WeakReference;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/** A source of class files. Reading one loads no class. */
@NullMarked
public interface ClassFiles {
  /** Returns the file with this relative path, or null if there is none. */
  byte @Nullable [] read(String path) throws IOException;

  /** Parses a class with the flags of {@link ClassReader}, or returns null if it cannot be read. */
  default @Nullable ClassNode parse(String internalName, int flags) {
    try {
      byte[] bytes = read(internalName + ".class");
      if (bytes == null) {
        return null;
      }
      ClassNode node = new ClassNode();
      new ClassReader(bytes).accept(node, flags);
      return node;
    } catch (IOException | RuntimeException e) {
      return null; // The loader is closed, or no JVM could load this file.
    }
  }

  /** The files that a loader finds. It does not keep the loader alive. */
  record OfLoader(WeakReference<ClassLoader> loader) implements ClassFiles {
    public OfLoader(ClassLoader loader) {
      this(new WeakReference<>(loader));
    }

    @Override
    public byte @Nullable [] read(String path) throws IOException {
      ClassLoader source = loader.get();
      try (InputStream in = source == null ? null : source.getResourceAsStream(path)) {
        return in == null ? null : in.readAllBytes();
      }
    }
  }

  /** The files of a directory or a jar, which are read without a class loader of the program. */
  record OfRoot(File root) implements ClassFiles {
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
}
