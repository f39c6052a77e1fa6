package dev.redflag.scan.code;

import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.instrument.effects.CodeSymbol;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** Reads the class files of directories and archives. Of two with one name, the first counts. */
public final class ClassInputs {
  private static final int MAX_CLASS_MB = 16;
  private static final int MAX_TOTAL_MB = 1024;
  private static final int VERSION_OF_JAVA_0 = 44;

  /** A file's location for the user, and its path in its directory or archive. */
  private record Source(String location, String path) {}

  final CheckedNames checked;
  private final Map<Source, byte[]> files = new LinkedHashMap<>();
  final List<String> skipped = Collections.synchronizedList(new ArrayList<>());
  private final Map<CodeSymbol, CodeSymbol> symbols = new ConcurrentHashMap<>();
  private long total;

  private interface Opener {
    InputStream open() throws IOException;
  }

  private ClassInputs(CheckedNames checked) {
    this.checked = checked;
  }

  /**
   * Reads all paths. The message of an exception is a clause for the user.
   *
   * @param libraries the files of the classes that are not scanned
   */
  public static ScannedCode read(List<Path> paths, CheckedNames checked, ClassFiles libraries)
      throws IOException {
    ClassInputs inputs = new ClassInputs(checked);
    inputs.readAll(paths);
    Map<String, ScannedClass> classes = new TreeMap<>();
    List.copyOf(inputs.files.entrySet()).parallelStream()
        .flatMap(file -> Stream.ofNullable(inputs.parse(file.getKey(), file.getValue())))
        .toList()
        .forEach(type -> classes.putIfAbsent(type.name, type));
    Collections.sort(inputs.skipped);
    return new ScannedCode(classes, inputs.skipped, libraries);
  }

  /** Returns the class files of all paths. */
  public static Collection<byte[]> bytesOf(List<Path> paths) throws IOException {
    ClassInputs inputs = new ClassInputs(new CheckedNames("", ""));
    inputs.readAll(paths);
    return inputs.files.values();
  }

  private void readAll(List<Path> paths) throws IOException {
    for (Path path : paths) {
      if (Files.isDirectory(path)) {
        readDirectory(path);
      } else if (!Files.exists(path)) {
        skipped.add(path + ": it does not exist; compile the classes first");
      } else if (path.toString().endsWith(".class")) {
        readFile(
            new Source(path.toString(), String.valueOf(path.getFileName())),
            () -> Files.newInputStream(path));
      } else {
        readArchive(path);
      }
    }
  }

  private void readDirectory(Path directory) throws IOException {
    Path root = directory.toRealPath();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
        String path = root.relativize(file).toString().replace(File.separatorChar, '/');
        readFile(new Source(file.toString(), path), () -> Files.newInputStream(file));
      }
    } catch (UncheckedIOException e) {
      throw new IOException("cannot list '" + directory + "': " + e.getMessage(), e);
    }
  }

  private void readArchive(Path path) throws IOException {
    ZipFile archive;
    try {
      archive = new ZipFile(path.toFile());
    } catch (IOException e) {
      skipped.add(path + ": it is not a readable jar (" + e.getMessage() + ")");
      return;
    }
    try (archive) {
      for (ZipEntry entry : Collections.list(archive.entries())) {
        readFile(
            new Source(path + "!/" + entry.getName(), entry.getName()),
            () -> archive.getInputStream(entry));
      }
    }
  }

  /** The walk compares symbols all the time, which is fastest for identical ones. */
  CodeSymbol canonical(CodeSymbol symbol) {
    return symbols.computeIfAbsent(symbol, key -> key);
  }

  static boolean isArchive(String path) {
    return path.endsWith(".jar") || path.endsWith(".war") || path.endsWith(".ear");
  }

  private void skip(Source file, String reason) {
    if (checked.contain(file.path)) {
      skipped.add(file.location + ": " + reason);
    }
  }

  private void readFile(Source source, Opener file) throws IOException {
    if (isArchive(source.path)) {
      skip(source, "it is a nested archive, which is scanned only if it is named itself");
    } else if (source.path.endsWith(".class")
        && !source.path.endsWith("module-info.class")
        && !source.path.contains("META-INF/versions/")) {
      readClass(source, file);
    }
  }

  private void readClass(Source name, Opener file) throws IOException {
    try (InputStream in = file.open()) {
      byte[] bytes = in.readNBytes((MAX_CLASS_MB << 20) + 1);
      total += bytes.length;
      if (bytes.length > (MAX_CLASS_MB << 20)) {
        skip(name, "it exceeds the limit of " + MAX_CLASS_MB + " MB for a class file");
      } else {
        files.put(name, bytes);
      }
    } catch (IOException e) {
      skip(name, "it cannot be read (" + e.getMessage() + ")");
    }
    if (total > ((long) MAX_TOTAL_MB << 20)) {
      throw new IOException(
          "the class files exceed the limit of "
              + MAX_TOTAL_MB
              + " MB at '"
              + name.location
              + "'; scan fewer at once");
    }
  }

  private @Nullable ScannedClass parse(Source name, byte[] bytes) {
    try {
      if (ByteBuffer.wrap(bytes).getInt() != 0xCAFEBABE) {
        skip(name, "it is not a class file");
        return null;
      }
      return new ScannedClass(bytes, this);
    } catch (RuntimeException | AssertionError | StackOverflowError e) {
      // ASM does not validate its input, and fails in any of these ways.
      skip(
          name,
          String.valueOf(e.getMessage()).contains("version")
              ? "it is for Java "
                  + (ByteBuffer.wrap(bytes).getChar(6) - VERSION_OF_JAVA_0)
                  + ", which is too new for this release"
              : "it is damaged");
      return null;
    }
  }
}
