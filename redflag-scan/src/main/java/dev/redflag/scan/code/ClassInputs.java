package dev.redflag.scan.code;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** Reads the class files of directories and archives. Of two with one name, the first counts. */
public final class ClassInputs {
  private static final int MAX_CLASS_MB = 16;
  private static final int MAX_TOTAL_MB = 1024;
  private static final int VERSION_OF_JAVA_0 = 44;

  private final Map<String, byte[]> files = new LinkedHashMap<>();
  private final List<String> skipped = Collections.synchronizedList(new ArrayList<>());
  private long total;

  private interface Opener {
    InputStream open() throws IOException;
  }

  private ClassInputs() {}

  /** Reads all paths. The message of an exception is a clause for the user. */
  public static ScannedCode read(List<Path> paths) throws IOException {
    ClassInputs inputs = new ClassInputs();
    for (Path path : paths) {
      if (Files.isDirectory(path)) {
        inputs.readDirectory(path);
      } else if (path.toString().endsWith(".class")) {
        inputs.readClass(path.toString(), () -> Files.newInputStream(path));
      } else {
        inputs.readArchive(path);
      }
    }
    Map<String, ScannedClass> classes = new TreeMap<>();
    List.copyOf(inputs.files.entrySet()).parallelStream()
        .flatMap(file -> Stream.ofNullable(inputs.parse(file.getKey(), file.getValue())))
        .toList()
        .forEach(type -> classes.putIfAbsent(type.name, type));
    Collections.sort(inputs.skipped);
    return new ScannedCode(classes, inputs.skipped);
  }

  private void readDirectory(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory.toRealPath())) {
      for (Path file :
          all.filter(f -> isClass(f.toString()) && Files.isRegularFile(f)).sorted().toList()) {
        readClass(file.toString(), () -> Files.newInputStream(file));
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
        if (isClass(entry.getName())) {
          readClass(path + "!/" + entry.getName(), () -> archive.getInputStream(entry));
        }
      }
    }
  }

  private static boolean isClass(String name) {
    return name.endsWith(".class")
        && !name.endsWith("module-info.class")
        && !name.replace('\\', '/').contains("META-INF/versions/");
  }

  private void readClass(String name, Opener file) throws IOException {
    try (InputStream in = file.open()) {
      byte[] bytes = in.readNBytes((MAX_CLASS_MB << 20) + 1);
      total += bytes.length;
      if (bytes.length > (MAX_CLASS_MB << 20)) {
        skipped.add(name + ": it exceeds the limit of " + MAX_CLASS_MB + " MB for a class file");
      } else {
        files.put(name, bytes);
      }
    } catch (IOException e) {
      skipped.add(name + ": it cannot be read (" + e.getMessage() + ")");
    }
    if (total > ((long) MAX_TOTAL_MB << 20)) {
      throw new IOException(
          "the class files exceed the limit of "
              + MAX_TOTAL_MB
              + " MB at '"
              + name
              + "'; scan fewer at once");
    }
  }

  private @Nullable ScannedClass parse(String name, byte[] bytes) {
    try {
      if (ByteBuffer.wrap(bytes).getInt() != 0xCAFEBABE) {
        skipped.add(name + ": it is not a class file");
        return null;
      }
      return new ScannedClass(bytes, skipped);
    } catch (RuntimeException | AssertionError | StackOverflowError e) {
      // ASM does not validate its input, and fails in any of these ways.
      skipped.add(
          name
              + (String.valueOf(e.getMessage()).contains("version")
                  ? ": it is for Java "
                      + (ByteBuffer.wrap(bytes).getChar(6) - VERSION_OF_JAVA_0)
                      + ", which is too new for this release"
                  : ": it is damaged"));
      return null;
    }
  }
}
