package dev.redflag.agent.transform;

import dev.redflag.agent.boot.AgentLoader;
import dev.redflag.agent.options.CacheOptions;
import dev.redflag.agent.options.Options;
import dev.redflag.instrument.cache.Checksums;
import dev.redflag.instrument.cache.ClassCache;
import dev.redflag.instrument.cache.EntryFiles;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Opens the class cache of a run. */
@NullMarked
public final class ClassCaches {
  private static final int END_RECORD_SIZE = 22;
  private static final int END_RECORD_SIGNATURE = 0x06054b50;

  private ClassCaches() {}

  /**
   * Returns the cache, or null if it is off or cannot be used.
   *
   * @param settings what else affects the instrumentation of all classes
   * @param warnings receives the reason if a directory that the user chose cannot be used
   */
  public static @Nullable ClassCache open(
      Options options, String settings, Consumer<String> warnings) {
    CacheOptions cache = options.cache();
    if (cache == null) {
      return null;
    }
    try {
      File directory = CacheDirectory.open(cache.directory()).toFile();
      return new ClassCache(
          new EntryFiles(directory, EntryFiles.DEFAULT_LIMIT), configuration(options, settings));
    } catch (IOException | SecurityException e) {
      if (cache.directory() != null || options.verbose()) {
        String reason = e.getClass() == IOException.class ? e.getMessage() : e.toString();
        warnings.accept("the class cache is off: " + reason + ".");
      }
      return null;
    }
  }

  private static String configuration(Options options, String settings) throws IOException {
    StringBuilder text = new StringBuilder(settings);
    text.append('\n').append(System.getProperty("java.runtime.version"));
    if (ClassCaches.class.getClassLoader() instanceof AgentLoader loader) {
      text.append('\n').append(checksumOfJar(loader.file()));
    }
    for (Path rules : options.rules()) {
      text.append('\n').append(checksum(rules.toFile()));
    }
    return Checksums.of(text.toString());
  }

  /** The central directory of a jar holds the CRC and size of each entry, so it is sufficient. */
  private static String checksumOfJar(File jar) throws IOException {
    try (RandomAccessFile in = new RandomAccessFile(jar, "r")) {
      in.seek(in.length() - END_RECORD_SIZE);
      if (Integer.reverseBytes(in.readInt()) != END_RECORD_SIGNATURE) {
        return checksum(jar); // The jar ends with a comment.
      }
      in.skipBytes(8);
      byte[] directory = new byte[Integer.reverseBytes(in.readInt())];
      in.seek(in.length() - END_RECORD_SIZE - directory.length);
      in.readFully(directory);
      return Checksums.of(directory);
    }
  }

  private static String checksum(File file) throws IOException {
    if (!file.isFile()) {
      throw new IOException(file + " is not a regular file"); // A pipe can be read only once.
    }
    try (FileInputStream in = new FileInputStream(file)) {
      return Checksums.of(in.readAllBytes());
    }
  }
}
