package dev.redflag.instrument.classfile;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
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
    return parse(internalName, flags, new ClassNode());
  }

  /** Parses a class into an empty node, and returns that node, or null if it cannot be read. */
  default <N extends ClassNode> @Nullable N parse(String internalName, int flags, N node) {
    try {
      byte[] bytes = read(internalName + ".class");
      if (bytes == null) {
        return null;
      }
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
    /** A class path may name a directory that holds much more than classes. */
    private static final int MAX_FILES = 100_000;

    /** Passes on the binary name and the file of each class whose name is wanted. */
    public void forEachClass(Predicate<String> wanted, BiConsumer<String, byte[]> action)
        throws IOException {
      if (root.isDirectory()) {
        try (Stream<Path> files = Files.walk(root.toPath())) {
          for (Path file : files.limit(MAX_FILES).toList()) {
            String name = classAt(root.toPath().relativize(file).toString());
            if (name != null && wanted.test(name)) {
              action.accept(name, Files.readAllBytes(file));
            }
          }
        } catch (UncheckedIOException e) {
          throw new IOException(e.getMessage(), e);
        }
      } else if (root.getName().endsWith(".jar")) {
        try (ZipFile jar = new ZipFile(root)) {
          for (ZipEntry entry : Collections.list(jar.entries())) {
            String name = classAt(entry.getName());
            if (name != null && wanted.test(name)) {
              action.accept(name, jar.getInputStream(entry).readAllBytes());
            }
          }
        }
      }
    }

    private static @Nullable String classAt(String path) {
      return (!path.endsWith(".class") || path.contains("-")) // as in META-INF and package-info
          ? null
          : path.substring(0, path.length() - ".class".length())
              .replace(File.separatorChar, '.')
              .replace('/', '.');
    }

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
