package dev.redflag.it.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Downloads the tests of OpenJDK from Debian's source package. It uses the Debian archives that apt
 * is set up for, with package lists of its own, so it changes nothing on the machine.
 */
final class OpenJdkSources {
  private static final String PACKAGE = "openjdk-17";
  private static final Path APT = Path.of("/etc/apt");

  private OpenJdkSources() {}

  /** Returns the directory {@code test} of the sources, and downloads it on first use. */
  static Path fetch(Path directory) throws IOException, InterruptedException {
    Path tests = directory.resolve("test");
    Path done = directory.resolve("extracted");
    if (!Files.exists(done)) {
      Path archive = download(Files.createDirectories(directory.resolve("apt")));
      List<String> tar = new ArrayList<>(List.of("tar", "-xf", archive.toString()));
      tar.addAll(List.of("--strip-components=1", "--wildcards"));
      tar.addAll(List.of("*/test/jdk/java/*", "*/test/jdk/lib/*", "*/test/lib/*"));
      if (!tryRun(directory, tar)) {
        throw new IOException(archive + " cannot be extracted:\n" + output(directory));
      }
      Files.writeString(done, archive.getFileName() + "\n");
    }
    return tests;
  }

  /** A mirror may list a version that it no longer has, so the oldest one is tried first. */
  private static Path download(Path apt) throws IOException, InterruptedException {
    Files.createDirectories(apt.resolve("lists/partial"));
    Files.createDirectories(apt.resolve("cache"));
    writeSourceLists(Files.createDirectories(apt.resolve("sources")));
    tryRun(apt, apt(apt, "apt-get", "update"));
    tryRun(apt, apt(apt, "apt-cache", "showsrc", PACKAGE));
    List<String> versions =
        output(apt)
            .lines()
            .filter(line -> line.startsWith("Version: "))
            .map(line -> line.substring("Version: ".length()))
            .sorted()
            .toList();
    for (String version : versions) {
      if (tryRun(apt, apt(apt, "apt-get", "source", "--download-only", PACKAGE + "=" + version))) {
        try (Stream<Path> files = Files.list(apt)) {
          return files.filter(f -> f.toString().contains(".orig.tar.")).findFirst().orElseThrow();
        }
      }
    }
    throw new IOException("apt cannot download the sources of " + PACKAGE + ":\n" + output(apt));
  }

  /** Copies the machine's lists of Debian archives, and turns them into lists of sources. */
  private static void writeSourceLists(Path target) throws IOException {
    for (String name : List.of("sources.list", "sources.list.d/debian.sources")) {
      Path list = APT.resolve(name);
      if (Files.exists(list)) {
        String text = Files.readString(list).replaceAll("(?m)^(Types: )?deb(?=\\s)", "$1deb-src");
        Files.writeString(target.resolve(list.getFileName()), text);
      }
    }
  }

  private static List<String> apt(Path apt, String program, String... arguments) {
    List<String> command = new ArrayList<>(List.of(program));
    command.add("-oDir::Etc::SourceList=/dev/null");
    command.add("-oDir::Etc::SourceParts=" + apt.resolve("sources"));
    command.add("-oDir::State::Lists=" + apt.resolve("lists"));
    command.add("-oDir::Cache=" + apt.resolve("cache"));
    command.addAll(List.of(arguments));
    return command;
  }

  private static boolean tryRun(Path directory, List<String> command)
      throws IOException, InterruptedException {
    return new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile())
            .start()
            .waitFor()
        == 0;
  }

  private static String output(Path directory) throws IOException {
    return Files.readString(directory.resolve("log"));
  }
}
