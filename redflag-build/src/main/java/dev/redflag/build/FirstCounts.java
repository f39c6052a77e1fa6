package dev.redflag.build;

import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Sharing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The numbers of tests in the first run of a baseline. Its repetitions must not add to them. */
record FirstCounts(Path directory) {
  private static final String FILE = "first-counts";

  void keep(@Nullable Sharing first) throws BuildException {
    try {
      if (first != null) {
        Files.writeString(
            directory.resolve(FILE),
            first.tests() + "\n" + first.concurrentTests() + "\n" + first.sharingTests());
      }
    } catch (IOException e) {
      throw new BuildException("Redflag cannot repeat the tests in '" + directory + "'", e);
    }
  }

  /** Returns the merged repetitions with the numbers that were kept, if any were. */
  Run applyTo(Run all) throws IOException {
    Sharing sum = all.coverage().sharing();
    Path file = directory.resolve(FILE);
    List<String> counts = Files.exists(file) ? Files.readAllLines(file) : List.of();
    if (sum == null || counts.size() != 3) {
      return all;
    }
    Sharing once =
        new Sharing(
            Long.parseLong(counts.get(0)),
            Long.parseLong(counts.get(1)),
            Long.parseLong(counts.get(2)),
            sum.classes(),
            sum.unknown(),
            sum.twins());
    return new Run(
        all.tool(),
        all.findings(),
        all.coverage().withSharing(once),
        all.notices(),
        all.exploration());
  }
}
