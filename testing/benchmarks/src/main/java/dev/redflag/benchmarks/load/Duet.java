package dev.redflag.benchmarks.load;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Runs two {@link LoadedServer}s at the same time, each on half of the cores. They exchange their
 * halves twice a second, so a change in the speed of the machine or of one core affects both alike.
 * It needs Linux and {@code taskset}.
 */
@NullMarked
public final class Duet {
  private static final long EXCHANGE_MILLIS = 500;
  private static final long POLL_MILLIS = 20;
  private static final String ALLOWED = "Cpus_allowed_list:";

  private final List<Process> jvms = new ArrayList<>();
  private final List<Path> outputs = new ArrayList<>();
  private final long deadline;

  private Duet(Duration timeout) {
    deadline = System.nanoTime() + timeout.toNanos();
  }

  /**
   * Runs two commands to their end, and returns the output of each.
   *
   * @throws IOException if a JVM fails or times out, or the cores cannot be divided
   */
  public static List<List<String>> run(List<List<String>> commands, Duration timeout)
      throws IOException, InterruptedException {
    List<String> halves = halves(Files.readAllLines(Path.of("/proc/self/status")));
    Duet duet = new Duet(timeout);
    try {
      duet.start(commands);
      duet.exchangeCores(halves);
      return List.of(duet.awaitOutput(0), duet.awaitOutput(1));
    } finally {
      duet.jvms.forEach(Process::destroyForcibly);
      for (Path output : duet.outputs) {
        Files.delete(output);
      }
    }
  }

  /** Divides the cores that a process status allows into two lists of equal size. */
  static List<String> halves(List<String> status) throws IOException {
    List<Integer> cores = new ArrayList<>();
    for (String line : status.stream().filter(line -> line.startsWith(ALLOWED)).toList()) {
      for (String range : line.substring(ALLOWED.length()).strip().split(",", -1)) {
        String[] ends = range.split("-", -1);
        IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
            .forEach(cores::add);
      }
    }
    int half = cores.size() / 2;
    if (half == 0) {
      throw new IOException("two JVMs need at least two cores");
    }
    return List.of(cores.subList(0, half), cores.subList(half, 2 * half)).stream()
        .map(some -> some.stream().map(String::valueOf).collect(Collectors.joining(",")))
        .toList();
  }

  private void start(List<List<String>> commands) throws IOException, InterruptedException {
    for (List<String> command : commands) {
      Path output = Files.createTempFile("redflag-bench", ".txt");
      outputs.add(output);
      jvms.add(
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start());
    }
    for (int i = 0; i < jvms.size(); i++) {
      while (isRunning() && !read(i).contains(LoadedServer.READY)) {
        Thread.sleep(POLL_MILLIS);
      }
    }
    for (Process jvm : jvms) {
      jvm.getOutputStream().close();
    }
  }

  private void exchangeCores(List<String> halves) throws IOException, InterruptedException {
    boolean pinned = false;
    for (int turn = 0; isRunning(); turn++) {
      // A single call fails if a thread ends during it.
      pinned |= pin(jvms.get(turn % 2), halves.get(0));
      pinned |= pin(jvms.get((turn + 1) % 2), halves.get(1));
      if (!pinned && turn > 1) {
        throw new IOException("taskset cannot assign cores to the JVMs");
      }
      Thread.sleep(EXCHANGE_MILLIS);
    }
  }

  private static boolean pin(Process jvm, String cores) throws IOException, InterruptedException {
    Process taskset =
        new ProcessBuilder("taskset", "-a", "-p", "-c", cores, Long.toString(jvm.pid()))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    return taskset.waitFor() == 0;
  }

  private boolean isRunning() {
    return System.nanoTime() < deadline && jvms.stream().allMatch(Process::isAlive);
  }

  private List<String> awaitOutput(int jvm) throws IOException, InterruptedException {
    if (!jvms.get(jvm).waitFor(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
      throw new IOException("a JVM did not end in time");
    }
    if (jvms.get(jvm).exitValue() != 0) {
      throw new IOException("a JVM failed:\n" + String.join("\n", read(jvm)));
    }
    return read(jvm);
  }

  private List<String> read(int jvm) throws IOException {
    return Files.readAllLines(outputs.get(jvm), StandardCharsets.ISO_8859_1);
  }
}
