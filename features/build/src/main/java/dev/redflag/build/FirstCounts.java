package dev.redflag.build;

import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Sharing;
import dev.redflag.report.json.JsonInput;
import dev.redflag.report.json.JsonReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The numbers of tests in the first run of a baseline. Its repetitions must not add to them. */
record FirstCounts(Path directory) {
  private static final String FILE = "first-counts";

  void keep(Run first) throws BuildException {
    try {
      JsonReport.write(first, directory.resolve(FILE));
    } catch (IOException e) {
      throw new BuildException("Redflag cannot repeat the tests in '" + directory + "'", e);
    }
  }

  /** Returns the merged repetitions with the numbers that were kept, if any were. */
  Run applyTo(Run all) throws IOException {
    Sharing sum = all.coverage().sharing();
    Path file = directory.resolve(FILE);
    Sharing first = Files.exists(file) ? JsonInput.read(file).coverage().sharing() : null;
    if (sum == null || first == null) {
      return all;
    }
    Sharing once =
        new Sharing(
            first.tests(),
            first.concurrentTests(),
            first.sharingTests(),
            sum.classes(),
            sum.unknown(),
            first.twins());
    return all.withCoverage(all.coverage().withSharing(once));
  }
}
