package dev.redflag.cli.formats;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** The Jazzer target. The Maven profile {@code fuzz} runs it on the format that it is given. */
public final class FormatFuzzer {
  private static Format format;
  private static Path directory;

  private FormatFuzzer() {}

  /** Takes the name of the format and a working directory, and writes the first corpus file. */
  public static void fuzzerInitialize(String[] arguments) throws IOException {
    format = Format.valueOf(arguments[0].toUpperCase(Locale.ROOT));
    directory = Path.of(arguments[1]);
    Files.write(directory.resolve("corpus/sample"), format.sample());
  }

  /** Parses one input. */
  public static void fuzzerTestOneInput(byte[] bytes) throws IOException {
    format.check(bytes, directory);
  }
}
