package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The built archive, unpacked outside the checkout into a directory with a space in its name. */
final class Distribution {
  static final String VERSION = System.getProperty("dist.version");
  static final Path SCRATCH = scratch();
  static final Path HOME = unpack();

  private Distribution() {}

  static Path archive(String extension) {
    return Path.of("target", "redflag-" + VERSION + extension).toAbsolutePath();
  }

  static String command() {
    return HOME.resolve("bin/redflag").toString();
  }

  private static Path scratch() {
    try {
      Path directory = Files.createTempDirectory("redflag-dist").toRealPath();
      Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(directory)));
      return directory;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path unpack() {
    try {
      Path directory = Files.createDirectory(SCRATCH.resolve("my tools"));
      Execution tar =
          Execution.of(directory, Map.of(), List.of("tar", "xzf", archive(".tar.gz").toString()));
      assertThat(tar.status()).as(tar.log()).isZero();
      return directory.resolve("redflag-" + VERSION);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void delete(Path directory) {
    if (Files.exists(directory)) {
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
