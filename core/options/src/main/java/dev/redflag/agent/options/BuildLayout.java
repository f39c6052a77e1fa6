package dev.redflag.agent.options;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a build plugin knows about the build, and passes to the test JVMs through their directory.
 *
 * @param outputs the directories and jars that the build's modules produce; they need not exist
 * @param shared a directory that all test JVMs of the build share, or null if there is none
 */
@NullMarked
public record BuildLayout(List<Output> outputs, @Nullable Path shared) {
  /** The layout of a JVM that no build plugin started. */
  public static final BuildLayout UNKNOWN = new BuildLayout(List.of(), null);

  private static final String FILE = "build.properties";
  private static final String SHARED = "shared";

  /**
   * A jar, or a directory of classes or jars, that belongs to the project.
   *
   * @param module the module that produces it, if that is known
   * @param test whether it holds test code
   */
  public record Output(Path path, @Nullable String module, boolean test) {}

  public BuildLayout {
    outputs = List.copyOf(outputs);
  }

  /** Writes the layout into the directory from which the JVMs read their options. */
  public void writeTo(Path directory) throws IOException {
    Properties properties = new Properties();
    for (int i = 0; i < outputs.size(); i++) {
      Output output = outputs.get(i);
      properties.setProperty(i + ".path", output.path().toAbsolutePath().toString());
      properties.setProperty(i + ".test", Boolean.toString(output.test()));
      if (output.module() != null) {
        properties.setProperty(i + ".module", output.module());
      }
    }
    if (shared != null) {
      properties.setProperty(SHARED, shared.toAbsolutePath().toString());
    }

    try (Writer out = Files.newBufferedWriter(directory.resolve(FILE))) {
      properties.store(out, null);
    }
  }

  /** Reads the layout in the directory of a launch. Without one, the JVMs share that directory. */
  public static BuildLayout read(Path directory) throws OptionException {
    Path file = directory.resolve(FILE);
    if (!Files.exists(file)) {
      return new BuildLayout(List.of(), directory);
    }
    Properties properties = new Properties();
    try (Reader in = Files.newBufferedReader(file)) {
      properties.load(in);
    } catch (IOException | IllegalArgumentException e) {
      throw new OptionException("cannot read '" + file + "', which the build plugin wrote");
    }
    List<Output> outputs = new ArrayList<>();
    for (int i = 0; properties.containsKey(i + ".path"); i++) {
      outputs.add(
          new Output(
              Path.of(properties.getProperty(i + ".path")),
              properties.getProperty(i + ".module"),
              Boolean.parseBoolean(properties.getProperty(i + ".test"))));
    }
    String shared = properties.getProperty(SHARED);

    return new BuildLayout(outputs, shared == null ? directory : Path.of(shared));
  }
}
