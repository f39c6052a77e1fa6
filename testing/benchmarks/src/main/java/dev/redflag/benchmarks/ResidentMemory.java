package dev.redflag.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** Reads the memory use of a process from Linux. */
@NullMarked
public final class ResidentMemory {
  private ResidentMemory() {}

  public static long peakKb(Process process) {
    return peakKb(process.toHandle());
  }

  public static long peakKb(ProcessHandle process) {
    return peakKb(Long.toString(process.pid()));
  }

  static long peakKb(String pid) {
    try {
      return Main.highWaterKb(Files.readAllLines(Path.of("/proc", pid, "status")));
    } catch (IOException ended) {
      return 0;
    }
  }
}
