package dev.redflag.cli.command;

import dev.redflag.analysis.suppress.Suppressions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options of the races that are known, as all commands that report have them. */
final class SuppressionOptions {
  @Option(
      names = "--suppressions",
      paramLabel = "FILE",
      description = "Suppression file. May be repeated.")
  private List<Path> files = new ArrayList<>();

  @Option(
      names = "--baseline",
      paramLabel = "FILE",
      description = "Baseline file. Only races that are not in it are printed.")
  private Path baseline;

  @Option(
      names = "--no-shipped-suppressions",
      description = "Also report the intended races of widely used libraries.")
  private boolean unshipped;

  Suppressions.Sources sources() {
    return new Suppressions.Sources(files, baseline, !unshipped);
  }
}
