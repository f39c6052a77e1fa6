package dev.redflag.predict;

import dev.redflag.analysis.file.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the scheduler has made of a {@link SteeringPlan}. There is no result if it could not force
 * the plan and did not control the whole program.
 *
 * @param forced whether the threads met, and for a deadlock also blocked each other
 * @param difference how the forced schedule's outcome differs from that of an unsteered one
 */
@NullMarked
public record SteeringResult(boolean forced, @Nullable String difference) {
  private static final String PREFIX = "steering.result";

  /** Writes a file of its own, because each test and each JVM can have a result. */
  void write(Path directory) throws IOException {
    String text = (forced ? "+" : "-") + (difference == null ? "" : difference);
    Files.write(Files.createTempFile(directory, PREFIX, ""), text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the strongest result of the JVMs that share a directory, if they have one. */
  public static @Nullable SteeringResult read(Path directory) throws IOException {
    SteeringResult best = null;
    for (Path file : Directories.list(directory, PREFIX + "*")) {
      String text = Files.readString(file);
      if (!text.isEmpty()) {
        SteeringResult result =
            new SteeringResult(text.startsWith("+"), text.length() > 1 ? text.substring(1) : null);
        best = (best == null || result.strength() > best.strength()) ? result : best;
      }
    }
    return best;
  }

  private int strength() {
    return (forced ? 1 : 0) + (difference == null ? 0 : 1);
  }
}
