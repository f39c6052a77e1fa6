package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.drive.Profile.Compiled;
import dev.redflag.benchmarks.drive.Profile.Part;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordingFile;

/**
 * Where programs spend their time under detectors: one JVM for each of both, with a Flight Recorder
 * that samples stacks once it has warmed up. The recorder itself costs a little, and frames of
 * inlined methods are kept apart for it, so that no times are told.
 */
final class ProfileBench {
  /** How long a JVM warms up and measures where nothing is said. */
  static final List<String> TIMES = List.of("--warm-up", "5000", "--measure", "5000");

  private static final int HOTTEST = 4;
  private static final String ROW = "%-10s %-16s %7s %7s %15s %15s %7s %7s %7s %6s %9s%n";

  private final BenchOptions options;
  private final PrintStream out;

  private ProfileBench(BenchOptions options, PrintStream out) {
    this.options = options;
    this.out = out;
  }

  /** Prints three lines a program and detector; returns the number of programs that failed. */
  static int run(BenchOptions options, PrintStream out)
      throws IOException, InterruptedException, UsageException {
    ProfileBench bench = new ProfileBench(options, out);
    bench.line(
        "benchmark",
        "detector",
        "samples",
        "program",
        "fields, called",
        "elements, called",
        "objects",
        "order",
        "interp.",
        "agent",
        "collector");
    int failed = 0;
    for (String program : options.kernels()) {
      for (DetectorSpec detector : options.detectors()) {
        failed += bench.profile(program, detector) ? 0 : 1;
      }
    }
    return failed;
  }

  private boolean profile(String program, DetectorSpec detector)
      throws IOException, InterruptedException, UsageException {
    System.err.println("bench: " + program + ", " + detector.label());
    Path recording = Files.createTempFile("redflag-profile", ".jfr");
    try {
      Fork.run(options, program, options.size(), detector, recorder(program, recording));
      tell(program, detector, recording);
      return true;
    } catch (Fork.FailedException e) {
      out.println(program + " under " + detector.label() + " failed: " + e.getMessage());
      return false;
    } finally {
      Files.deleteIfExists(recording);
    }
  }

  /**
   * Flags for a recorder that begins when the JVM has warmed up, a second from its start at least.
   */
  private List<String> recorder(String program, Path recording) {
    int seconds = Math.max(1, (options.warmUpMs(program) + 999) / 1000);
    return List.of(
        "-XX:+UnlockDiagnosticVMOptions",
        "-XX:+DebugNonSafepoints",
        "-XX:+ShowHiddenFrames",
        "-XX:StartFlightRecording=settings=profile,delay=" + seconds + "s,filename=" + recording);
  }

  private void tell(String program, DetectorSpec detector, Path recording) throws IOException {
    Profile profile = new Profile();
    Duration paused = Duration.ZERO;
    Instant first = null;
    Instant last = null;
    try (RecordingFile file = new RecordingFile(recording)) {
      while (file.hasMoreEvents()) {
        RecordedEvent event = file.readEvent();
        switch (event.getEventType().getName()) {
          case "jdk.ExecutionSample" -> {
            profile.add(framesOf(event));
            Instant at = event.getStartTime();
            first = first == null || at.isBefore(first) ? at : first;
            last = last == null || at.isAfter(last) ? at : last;
          }
          case "jdk.GarbageCollection" -> paused = paused.plus(event.getDuration("sumOfPauses"));
          default -> {
            // of no use here
          }
        }
      }
    }
    double span = first == null ? 0 : Duration.between(first, last).toNanos();
    line(
        program,
        detector.label(),
        Integer.toString(profile.samples()),
        percent(profile.percent(Part.PROGRAM)),
        percent(profile.percent(Part.FIELDS)) + ", " + percent(profile.percent(Part.FIELDS_CALLED)),
        percent(profile.percent(Part.ELEMENTS))
            + ", "
            + percent(profile.percent(Part.ELEMENTS_CALLED)),
        percent(profile.percent(Part.OBJECTS)),
        percent(profile.percent(Part.ORDER)),
        percent(profile.percent(Part.INTERPRETED)),
        percent(profile.percent(Part.AGENT)),
        percent(span == 0 ? 0 : Math.min(100, 100 * paused.toNanos() / span)));
    out.println("  hooks of " + profile.hottestLines(HOTTEST));
    out.println("  calls of " + profile.hottestSlowPaths(HOTTEST));
  }

  private static List<Profile.Frame> framesOf(RecordedEvent sample) {
    List<Profile.Frame> frames = new ArrayList<>();
    if (sample.getStackTrace() != null) {
      for (RecordedFrame frame : sample.getStackTrace().getFrames()) {
        Compiled compiled =
            switch (frame.getType()) {
              case "Inlined" -> Compiled.INLINED;
              case "Interpreted" -> Compiled.NOT;
              default -> Compiled.ALONE;
            };
        frames.add(
            new Profile.Frame(
                frame.getMethod().getType().getName(),
                frame.getMethod().getName(),
                frame.getLineNumber(),
                compiled));
      }
    }
    return frames;
  }

  private static String percent(double value) {
    return String.format(Locale.ROOT, "%.0f%%", value);
  }

  private void line(Object... cells) {
    out.print(String.format(Locale.ROOT, ROW, cells).stripTrailing() + System.lineSeparator());
  }
}
