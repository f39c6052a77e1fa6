package dev.redflag.trace.detectors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.detectors.basicvc.BasicVcDetector;
import dev.redflag.detectors.djit.DjitDetector;
import dev.redflag.detectors.multirace.MultiRaceDetector;
import dev.redflag.detectors.state.VarState;
import dev.redflag.runtime.detector.DetachedShadow;
import dev.redflag.runtime.detector.Detector;
import dev.redflag.trace.Script;
import dev.redflag.trace.event.Event;
import dev.redflag.trace.event.Trace;
import dev.redflag.trace.replay.Replay;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Accesses at one site let locations share their states, and those at different sites do not. */
class SharedStatesTest {
  private static final int LENGTH = 6;

  static Stream<Supplier<Detector>> detectors() {
    return Stream.of(DjitDetector::new, BasicVcDetector::new, MultiRaceDetector::new);
  }

  private static Trace atOneSite(Trace trace) {
    List<Event> events = new ArrayList<>();
    for (Event event : trace.events()) {
      events.add(
          event instanceof Event.Access a
              ? new Event.Access(a.thread(), a.write(), a.object(), a.ordinal(), 1)
              : event);
    }
    return new Trace(trace.names(), events);
  }

  /** Threads run loops over parts of an array, and may take a lock in the middle of one. */
  private static Trace randomLoops(Random random) {
    List<String> lines = new ArrayList<>();
    for (int loop = 0; loop < 7; loop++) {
      String thread = "ABC".charAt(random.nextInt(3)) + " ";
      String lock = "L" + random.nextInt(2);
      String kinds = List.of("r", "r", "w", "rw").get(random.nextInt(4));
      int from = random.nextInt(LENGTH / 2);
      int locksAt = random.nextBoolean() ? from : random.nextInt(LENGTH + 1);
      for (int i = from; i < LENGTH; i++) {
        if (i == locksAt) {
          lines.add(thread + "acq " + lock);
        }
        for (String kind : kinds.split("", kinds.length())) {
          lines.add(thread + kind + " a[" + i + "]");
        }
      }
      if (from <= locksAt && locksAt < LENGTH) {
        lines.add(thread + "rel " + lock);
      }
      if (random.nextInt(4) == 0) {
        lines.add("A,B,C barrier b");
      }
    }
    return Script.of(lines.toArray(String[]::new));
  }

  private static List<String> warnings(Detector detector, Trace trace) {
    return Replay.run(detector, trace).stream()
        .map(warning -> warning.event() + " " + warning.proved())
        .toList();
  }

  @ParameterizedTest
  @MethodSource("detectors")
  void sharingChangesNoWarning(Supplier<Detector> detector) {
    for (int seed = 0; seed < 500; seed++) {
      Trace trace = randomLoops(new Random(seed));
      assertThat(warnings(detector.get(), atOneSite(trace)))
          .as("seed %d", seed)
          .isEqualTo(warnings(detector.get(), trace));
    }
  }

  @ParameterizedTest
  @MethodSource("detectors")
  void elementsShareAStateUntilOneIsUsedDifferently(Supplier<Detector> detector) {
    Trace trace = atOneSite(Script.of("A w a[0]", "A w a[1]", "A w a[2]", "B r a[2]"));
    Replay replay = new Replay(detector.get(), trace.names());
    trace.events().forEach(replay::accept);
    DetachedShadow array = replay.shadow(0);
    assertThat(VarState.find(array.base(0), array.slot(0)))
        .isSameAs(VarState.find(array.base(1), array.slot(1)))
        .isNotSameAs(VarState.find(array.base(2), array.slot(2)));
  }
}
