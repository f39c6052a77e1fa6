package dev.redflag.cli.launch;

import dev.redflag.agent.options.Frontend;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.agent.options.Options;
import dev.redflag.agent.options.RuleFiles;
import dev.redflag.analysis.suppress.SuppressionException;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.happensbefore.RuleSet;
import dev.redflag.pairs.file.PairsFileException;
import dev.redflag.pairs.file.PairsIndex;
import dev.redflag.pairs.file.SeenSites;
import dev.redflag.production.aim.AimFiles;
import dev.redflag.report.file.OutputKind;
import dev.redflag.runtime.format.ContainerFormat;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The options of a launch, validated together with the files that they name. The launcher does this
 * before it starts the command, because only then can the exit status report a problem.
 *
 * @param texts the option values, with absolute paths, as the JVMs receive them
 * @param options the parsed options
 * @param suppressions the contents of the suppression files
 */
@NullMarked
public record LaunchOptions(Map<Option, String> texts, Options options, Suppressions suppressions) {
  /** Combines the command line's options with those of the environment, and validates them. */
  static LaunchOptions of(Map<Option, String> given) throws CommandException {
    return validate(read(given));
  }

  /** Validates options to which the environment and a file have already been added. */
  static LaunchOptions exactly(Map<Option, String> texts) throws CommandException {
    return validate(withAbsolutePaths(new EnumMap<>(texts)));
  }

  /** Returns the options for a run without a detector, which ignores the detectors' options. */
  static LaunchOptions withoutDetector(Map<Option, String> given) throws CommandException {
    Map<Option, String> texts = read(given);
    texts.keySet().removeIf(Option::isAboutDetector);
    return validate(texts);
  }

  private static Map<Option, String> read(Map<Option, String> given) throws CommandException {
    try {
      return withAbsolutePaths(OptionReader.read(given, System::getenv));
    } catch (OptionException e) {
      throw CommandException.usage(e.getMessage());
    }
  }

  private static Map<Option, String> withAbsolutePaths(Map<Option, String> texts) {
    for (Option option : Option.values()) {
      // The launcher itself reads the options file and writes the JSON file.
      boolean isForJvms =
          option.isTakenBy(Frontend.AGENT) && option != Option.JSON && option != Option.CONFIG;
      if (isForJvms && option.type().isPath()) {
        texts.computeIfPresent(
            option,
            (key, value) ->
                key.type().separator() == null
                    ? Path.of(value).toAbsolutePath().toString()
                    : toAbsolute(value));
      }
    }
    return texts;
  }

  /** Makes a list of paths absolute, so that it is valid in a JVM with any working directory. */
  public static String toAbsolute(String paths) {
    return Stream.of(paths.split(File.pathSeparator))
        .map(path -> Path.of(path).toAbsolutePath().toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static LaunchOptions validate(Map<Option, String> texts) throws CommandException {
    try {
      Options options = Options.of(texts);
      Suppressions suppressions = Suppressions.read(options.suppressions());
      if (!options.rules().isEmpty()) {
        RuleFiles.addTo(RuleSet.ofJdk(), options.rules());
      }
      if (options.caper() != null) {
        checkPairs(options.caper().pairs());
      }
      checkAim(options.aim());
      checkReplay(options);
      checkOutputs(options);
      return new LaunchOptions(texts, options, suppressions);
    } catch (OptionException | SuppressionException e) {
      throw CommandException.usage(e.getMessage());
    }
  }

  private static void checkReplay(Options options) throws CommandException {
    try {
      options.explore().readReplay();
    } catch (OptionException e) {
      Path file = options.explore().replay();
      boolean exists = file != null && Files.exists(file);
      throw new CommandException(
          exists ? ExitStatus.CORRUPT : ExitStatus.WRONG_USE, e.getMessage());
    }
  }

  private static void checkPairs(Path file) throws CommandException {
    Path reading = file;
    try {
      PairsIndex.read(file);
      reading = SeenSites.fileOf(file);
      SeenSites.read(reading);
    } catch (PairsFileException e) {
      throw new CommandException(ExitStatus.CORRUPT, e.getMessage());
    } catch (IOException e) {
      throw CommandException.usage("cannot read the pairs '" + reading + "'; check its path");
    }
  }

  /** Rejects the files of {@code --aim} if one of them is damaged. */
  public static void checkAim(List<Path> files) throws CommandException {
    try {
      AimFiles.read(files);
    } catch (IOException e) {
      throw new CommandException(ExitStatus.CORRUPT, e.getMessage());
    }
  }

  private static void checkOutputs(Options options) throws CommandException {
    if (options.json() != null) {
      OutputFiles.check(options.json());
      OutputFiles.checkKind(Path.of(options.json()), OutputKind.JSON);
    }
    if (options.record() != null) {
      OutputFiles.check(options.record(), ContainerFormat.TRACE);
    }
    if (options.session() != null) {
      OutputFiles.check(options.session(), ContainerFormat.SESSION);
    }
    OutputFiles.checkReport(options.report());
    if (options.report() != null) {
      OutputFiles.check(options.report().resolve("index.html").toString());
    }
  }
}
