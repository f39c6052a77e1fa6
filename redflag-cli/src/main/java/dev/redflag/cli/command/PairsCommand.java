package dev.redflag.cli.command;

import dev.redflag.cli.launch.OutputFiles;
import dev.redflag.cli.session.Progress;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.pairs.StaticPairs;
import dev.redflag.pairs.code.ClassPath;
import dev.redflag.pairs.code.CodeSource;
import dev.redflag.pairs.code.LoadedClassList;
import dev.redflag.pairs.file.PairsFile;
import dev.redflag.report.file.OutputKind;
import dev.redflag.text.FirstNames;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code redflag pairs}: the pairs of accesses that may race, of the code alone. */
@Command(
    name = "pairs",
    header = "Finds all pairs of accesses in a program's code that may race.",
    description = {
      "The program is not run. Most of the pairs never race; they limit what later runs need"
          + " to check (Redflag's manual lists the assumptions under which no race is missing).",
      ""
    },
    exitCodeList = {" 0:the pairs were written", "64:usage error"})
final class PairsCommand extends Subcommand {

  @Option(
      names = {"-cp", "-classpath", "--class-path"},
      paramLabel = "CP",
      required = true,
      description = "The class path of the program and its libraries, as for java.")
  private String classPath;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      defaultValue = "redflag.pairs",
      description = "The output file (default: ${DEFAULT-VALUE}).")
  private Path output;

  @Option(
      names = "--loaded",
      paramLabel = "FILE",
      description =
          "The output of java -Xlog:class+load:file=FILE from a run of the program. The"
              + " classes in it count as used, which covers reflection.")
  private List<Path> loaded = new ArrayList<>();

  @Option(
      names = "--locksets",
      description =
          "Leave out pairs that hold a lock of the same name. This is unsound and meant for"
              + " comparison: two locks may have the same name, so races may be missed.")
  private boolean locksets;

  @Parameters(paramLabel = "MAIN", description = "The class whose main method starts the program.")
  private String main;

  @Override
  public Integer call() throws CommandException {
    PrintWriter err = spec.commandLine().getErr();
    OutputFiles.checkKind(output, OutputKind.PAIRS);
    Progress progress = new Progress(err, System::nanoTime);
    StaticPairs.Result result;
    try (CodeSource source = new CodeSource(entries())) {
      Set<String> ran = new TreeSet<>();
      for (Path file : loaded) {
        ran.addAll(read(file));
      }
      StaticPairs pairs = new StaticPairs(source, ran, progress::tell);
      result = (locksets ? pairs.trustingLocks() : pairs).of(main);
    } catch (IOException e) {
      throw CommandException.usage(e.getMessage());
    }
    if (result == null) {
      throw CommandException.usage(
          "no class '"
              + main
              + "' with a main method is on the class path; check -cp and its name");
    }
    tellNames(err, "named by the code but not on the class path", result.missing());
    Set<String> alone = new TreeSet<>(result.absent());
    alone.removeAll(result.missing());
    tellNames(err, "loaded but not on the class path", alone);
    tellNames(err, "with an unreadable class file", result.unreadable());
    try {
      PairsFile.write(result.pairs(), output);
    } catch (IOException e) {
      throw CommandException.usage("cannot write the pairs '" + output + "'; check its path");
    }
    PrintWriter out = spec.commandLine().getOut();
    out.println(
        Plural.format(
            "%,d pair{s} of %,d access{es} to %,d variable{s}; %,d method{s} of %,d"
                + " class{es} may run, %,d of %,d type{s} of objects may be shared.",
            result.pairs().pairs(),
            result.pairs().sites(),
            result.pairs().groups().size(),
            result.methods(),
            result.classes(),
            result.escaped(),
            result.types()));
    out.flush();
    return ExitStatus.FINE;
  }

  private List<Path> entries() throws CommandException {
    List<Path> entries = ClassPath.entries(classPath);
    for (Path entry : entries) {
      if (!Files.exists(entry)) {
        throw CommandException.usage(
            "there is no '" + entry + "', which -cp names; check its path");
      }
    }
    return entries;
  }

  private static Set<String> read(Path file) throws CommandException {
    try {
      return LoadedClassList.read(file);
    } catch (IOException e) {
      throw CommandException.usage(
          "cannot read the list of loaded classes '" + file + "'; check its path");
    }
  }

  /** What the analysis did not see, since a race there is missing from the pairs. */
  private static void tellNames(PrintWriter err, String what, Collection<String> names) {
    if (!names.isEmpty()) {
      err.println(
          Plural.format(
              "redflag: %,d class{es} %s: %s. Accesses in them are not among the pairs.",
              names.size(), what, FirstNames.of(names)));
      err.flush();
    }
  }
}
