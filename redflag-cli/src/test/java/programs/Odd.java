package programs;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Programs that make it hard for Redflag to report on them. */
public final class Odd {
  private static int shared;

  private Odd() {}

  public static void main(String[] arguments) throws Exception {
    switch (arguments[0]) {
      case "names" -> raceInThreadsWithEmoji();
      case "fault" -> noteInternalError();
      default -> blockTheReport();
    }
  }

  private static void raceInThreadsWithEmoji() throws InterruptedException {
    Thread cut = new Thread(() -> shared = 1, "cut \ud83d");
    Thread whole = new Thread(() -> shared = 2, "x".repeat(34) + "\ud83d\ude00".repeat(8));
    cut.start();
    whole.start();
    cut.join();
    whole.join();
  }

  private static void noteInternalError() throws ReflectiveOperationException {
    Class.forName("dev.redflag.runtime.race.Faults", true, null)
        .getMethod("caught", String.class, Throwable.class)
        .invoke(null, "a hook", new IllegalStateException("simulated"));
  }

  /** Puts a directory where the agent wants to write this JVM's findings. */
  private static void blockTheReport() throws Exception {
    String flag = ManagementFactory.getRuntimeMXBean().getInputArguments().get(0);
    Path directory = Path.of(flag.substring(flag.indexOf("launch=") + "launch=".length()));
    try (Stream<Path> files = Files.list(directory)) {
      for (Path mark : files.filter(file -> file.toString().endsWith(".attached")).toList()) {
        Files.createDirectory(Path.of(mark.toString().replace(".attached", ".json")));
      }
    }
  }
}
