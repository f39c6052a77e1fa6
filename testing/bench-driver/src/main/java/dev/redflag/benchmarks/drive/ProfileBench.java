package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.drive.Profile.Compiled;
import dev.redflag.benchmarks.drive.Profile.Part;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordingFile;

/**
 * Where programs spend their time under detectors: one JVM for each of both, with a Flight Recorder
 * that samples stacks once it has warmed up. The recorder itself costs a little, and frames of
 * inlined methods are kept apart for it, so that no times are told.
 */
final class ProfileBench {
  private static final String DEFAULTS = "--warm-up 5000 --measure 5000";
  private static final int HOTTEST = 4;
  private static final String HEAD =
      "benchmark  detector         samples program  fields, called elements, called objects   order"
          + " interp.  agent collector";

  /** The shares are in the order of {@link Part}. */
  private static final String ROW =
      "%-10s %-16s %7d %6.0f%% %8.0f%%, %3.0f%% %9.0f%%, %3.0f%% %6.0f%% %6.0f%% %6.0f%% %5.0f%% %8.0f%%%n";

  private final BenchOptions options;
  private final PrintStream out;

  private ProfileBench(BenchOptions options, PrintStream out) {
    this.options = options;
    this.out = out;
  }

  /** Prints three lines a program and detector; returns the exit status. */
  static int run(List<String> words, Path root, PrintStream out)
      throws IOException, InterruptedException, UsageException {
    BenchOptions options = BenchOptions.parse(DEFAULTS, words, root);
    ProfileBench bench = new ProfileBench(options.requireWholePrograms("--profile"), out);
    out.println(HEAD);
    return Bench.forEach(options.kernels(), bench::profile);
  }

  private void profile(String program)
      throws IOException, InterruptedException, UsageException, Fork.FailedException {
    Path recording = Files.createTempFile("redflag-profile", ".jfr");
    try {
      for (DetectorSpec detector : options.detectors()) {
        System.err.println("bench: " + program + ", " + detector.label());
        Fork.run(options, program, options.size(), detector, recorder(program, recording));
        tell(program, detector, recording);
      }
    } finally {
      Files.deleteIfExists(recording);
    }
  }

  /**
   * Flags for a recorder that begins when the JVM has warmed up, a second from its start at least.
   */
  private String[] recorder(String program, Path recording) {
    int seconds = Math.max(1, (options.warmUpMs(program) + 999) / 1000);
    return new String[] {
      "-XX:+UnlockDiagnosticVMOptions",
      "-XX:+DebugNonSafepoints",
      "-XX:+ShowHiddenFrames",
      "-XX:StartFlightRecording=settings=profile,delay=" + seconds + "s,filename=" + recording
    };
  }

  private void tell(String program, DetectorSpec detector, Path recording) throws IOException {
    Profile profile = new Profile();
    Duration paused = Duration.ZERO;
    LongSummaryStatistics times = new LongSummaryStatistics();
    try (RecordingFile file = new RecordingFile(recording)) {
      while (file.hasMoreEvents()) {
        RecordedEvent event = file.readEvent();
        if (event.getEventType().getName().equals("jdk.ExecutionSample")) {
          profile.add(framesOf(event));
          times.accept(event.getStartTime().toEpochMilli());
        } else if (event.getEventType().getName().equals("jdk.GarbageCollection")) {
          paused = paused.plus(event.getDuration("sumOfPauses"));
        }
      }
    }
    double span = times.getCount() == 0 ? 0 : 1e6 * (times.getMax() - times.getMin());
    List<Object> cells = new ArrayList<>(List.of(program, detector.label(), profile.samples()));
    Stream.of(Part.values()).forEach(part -> cells.add(profile.percent(part)));
    cells.add(span == 0 ? 0 : Math.min(100, 100 * paused.toNanos() / span));
    out.printf(Locale.ROOT, ROW, cells.toArray());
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
}
