package dev.redflag.agent.options;

import dev.redflag.text.Excerpt;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The parsers of the option values that name files and directories. */
@NullMarked
final class PathValues {
  private PathValues() {}

  static Path path(String option, String text) throws OptionException {
    if (text.isEmpty()) {
      throw new OptionException("option '" + option + "' is empty; give it a path");
    }
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      throw new OptionException(
          "option '" + option + "' is '" + Excerpt.of(text) + "', which is not a path");
    }
  }

  /** Returns the text itself, because {@code %p} in it is replaced later. */
  static String outputFile(String option, String text) throws OptionException {
    if (Files.isDirectory(path(option, text.replace("%p", "0")))) {
      throw new OptionException(
          "option '" + option + "' names a directory, '" + Excerpt.of(text) + "', not a file");
    }
    return text;
  }

  static Path outputDirectory(String option, String text) throws OptionException {
    Path directory = path(option, text);
    if (Files.exists(directory) && !Files.isDirectory(directory)) {
      throw new OptionException(
          "option '" + option + "' names a file, '" + Excerpt.of(text) + "', not a directory");
    }
    return directory;
  }

  static Path readableFile(String option, String noun, String text) throws OptionException {
    Path file = path(option, text);
    if (!Files.isReadable(file) || Files.isDirectory(file)) {
      throw new OptionException(
          "cannot read the " + noun + " '" + Excerpt.of(text) + "'; check its path");
    }
    return file;
  }

  static List<Path> readableFiles(String option, String noun, String text) throws OptionException {
    List<Path> files = new ArrayList<>();
    for (String name : names(text)) {
      files.add(readableFile(option, noun, name));
    }
    return List.copyOf(files);
  }

  /** Parses a list of jars and directories, which may be empty. */
  static List<Path> code(String option, String text) throws OptionException {
    List<Path> paths = new ArrayList<>();
    for (String name : text.isEmpty() ? List.<String>of() : names(text)) {
      Path path = path(option, name);
      if (!Files.exists(path)) {
        throw new OptionException(
            "option '" + option + "' names '" + name + "', which does not exist");
      }
      paths.add(path);
    }
    return List.copyOf(paths);
  }

  static List<Path> paths(String option, String text) throws OptionException {
    List<Path> paths = new ArrayList<>();
    for (String name : names(text)) {
      paths.add(path(option, name));
    }
    return List.copyOf(paths);
  }

  static List<Path> sourceRoots(String option, String text) throws OptionException {
    List<Path> directories = new ArrayList<>();
    for (String name : names(text)) {
      Path directory = path(option, name);
      if (!Files.isDirectory(directory)) {
        throw new OptionException(
            "the source root '" + Excerpt.of(name) + "' is not a directory; check its path");
      }
      directories.add(directory);
    }
    return List.copyOf(directories);
  }

  /** Splits a list of paths, which may end with a separator. */
  private static List<String> names(String text) {
    return List.of(text.split(File.pathSeparator));
  }
}
