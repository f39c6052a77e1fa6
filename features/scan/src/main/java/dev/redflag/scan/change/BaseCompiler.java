package dev.redflag.scan.change;

import dev.redflag.scan.code.ClassInputs;
import dev.redflag.text.Quotes;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compiles sources of the base with {@code javac}, against the present classes. Those include all
 * generated classes, so no generator runs, except Lombok, which changes the classes themselves.
 *
 * @param directory a private directory
 */
record BaseCompiler(Edits edits, Path directory, List<Path> classPath, Path jdk) {
  private static final int MAX_MINUTES = 5;
  private static final int VERSION_OF_JAVA_0 = 44;
  private static final int OLDEST_SOURCE = 8;
  private static final String LOMBOK = "lombok.launch.AnnotationProcessorHider$AnnotationProcessor";

  /** The base cannot be compiled. The message is a clause that says why. */
  static final class Obstacle extends Exception {
    private static final long serialVersionUID = 1;

    Obstacle(String reason) {
      super(reason);
    }
  }

  /**
   * Returns the classes of some files, and those of other changed files that they use.
   *
   * @param version the version of the present class files, with the minor one in the high half
   */
  Collection<byte[]> compile(Collection<SourceFile> files, int version)
      throws IOException, Obstacle {
    Path output = Files.createTempDirectory(directory, "classes");
    Set<String> roots = new TreeSet<>();
    for (Edits.Edit edit : edits.sources) {
      SourceFile before = edit.before();
      if (before != null && before.isJava()) {
        export(before);
        roots.add(sources().resolve(before.root()).toString());
      }
    }
    String release =
        Integer.toString(Math.max(OLDEST_SOURCE, (version & 0xFFFF) - VERSION_OF_JAVA_0));
    List<String> arguments =
        new ArrayList<>(List.of("-g", "-parameters", "-nowarn", "-Xprefer:source"));
    arguments.addAll(List.of("-encoding", "UTF-8", "-source", release, "-target", release));
    arguments.addAll(List.of("-d", output.toString(), "-cp", join(classPath.stream())));
    arguments.addAll(List.of("-sourcepath", join(roots.stream())));
    if ((version >>> 16) != 0) {
      arguments.add("--enable-preview");
    }
    arguments.addAll(processing());
    for (SourceFile file : files) {
      arguments.add(export(file).toString());
    }
    run(arguments);
    return ClassInputs.bytesOf(List.of(output));
  }

  private Path sources() {
    return directory.resolve("sources");
  }

  private Path export(SourceFile file) throws IOException {
    Path copy = sources().resolve(file.path());
    Files.createDirectories(copy.resolveSibling("."));
    return Files.writeString(copy, file.text());
  }

  private static String join(Stream<?> paths) {
    return paths.map(Object::toString).collect(Collectors.joining(File.pathSeparator));
  }

  private List<String> processing() throws IOException {
    List<Path> lombok =
        classPath.stream()
            .filter(path -> String.valueOf(path.getFileName()).matches("lombok(-\\d.*)?\\.jar"))
            .toList();
    if (lombok.isEmpty()) {
      return List.of("-proc:none");
    }
    for (SourceFile settings : edits.lombokSettings()) {
      export(settings);
    }
    return List.of("-processorpath", join(lombok.stream()), "-processor", LOMBOK);
  }

  private void run(List<String> arguments) throws IOException, Obstacle {
    Path file =
        Files.write(
            directory.resolve("arguments"),
            arguments.stream().map(Quotes::forArgumentFile).toList(),
            Charset.defaultCharset());
    Path log = directory.resolve("javac.log");
    ProcessBuilder builder =
        new ProcessBuilder(
                jdk.resolve("bin/javac").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-J-Duser.language=en",
                "-J-Dfile.encoding=" + Charset.defaultCharset(),
                "@" + file)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().remove("JAVA_TOOL_OPTIONS");
    Process javac;
    try {
      javac = builder.start();
    } catch (IOException e) {
      throw new Obstacle("the Java runtime at " + jdk + " has no javac");
    }
    try {
      if (!javac.waitFor(MAX_MINUTES, TimeUnit.MINUTES)) {
        throw new Obstacle("javac takes more than " + MAX_MINUTES + " minutes");
      } else if (javac.exitValue() != 0) {
        throw new Obstacle("javac reports \"" + firstErrorIn(log) + '"');
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("javac was interrupted");
    } finally {
      javac.destroy();
    }
  }

  private String firstErrorIn(Path log) throws IOException {
    List<String> lines =
        new String(Files.readAllBytes(log), StandardCharsets.UTF_8).lines().toList();
    return Stream.concat(lines.stream().filter(line -> line.contains("error")), lines.stream())
        .findFirst()
        .orElse("")
        .replace(sources() + File.separator, "");
  }
}
