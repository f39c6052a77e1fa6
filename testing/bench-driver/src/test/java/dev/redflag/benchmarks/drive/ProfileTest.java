package dev.redflag.benchmarks.drive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.redflag.benchmarks.drive.Profile.Compiled;
import dev.redflag.benchmarks.drive.Profile.Frame;
import dev.redflag.benchmarks.drive.Profile.Part;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProfileTest {
  private static final Frame PROGRAM =
      new Frame("dev.redflag.benchmarks.classic.Colt", "run", 7, Compiled.ALONE);
  private static final Frame JDK = new Frame("java.util.HashMap", "get", 3, Compiled.INLINED);
  private static final Frame CHECK =
      new Frame("dev.redflag.runtime.hook.AccessHooks", "check", 4, Compiled.INLINED);

  private final Profile profile = new Profile();

  private static Frame hook(String method, Compiled compiled) {
    return new Frame("java.redflag.Hook", method, 1, compiled);
  }

  private static List<Frame> stack(Frame... frames) {
    return Arrays.asList(frames);
  }

  @ParameterizedTest
  @CsvSource({
    "readField, FIELDS, FIELDS_CALLED",
    "afterWriteStatic, FIELDS, FIELDS_CALLED",
    "firstWriter, FIELDS, FIELDS_CALLED",
    "writeArray, ELEMENTS, ELEMENTS_CALLED",
    "readRun, ELEMENTS, ELEMENTS_CALLED",
    "cloned, ELEMENTS, ELEMENTS_CALLED",
    "stateValue, OBJECTS, OBJECTS",
    "monitorEntered, ORDER, ORDER",
    "exit, ORDER, ORDER",
  })
  void aHookIsInPlaceWhereAllOfItIsInlined(String hook, Part inPlace, Part called) {
    profile.add(stack(JDK, CHECK, hook(hook, Compiled.INLINED), PROGRAM));
    assertThat(profile.percent(inPlace)).isEqualTo(100);
    Frame slowPath = new Frame(CHECK.type(), "slow", 9, Compiled.ALONE);
    profile.add(stack(slowPath, hook(hook, Compiled.INLINED), PROGRAM));
    assertThat(profile.percent(called)).isEqualTo(called == inPlace ? 100 : 50);
    assertThat(profile.hottestLines(5)).isEqualTo("Colt.run:7 100%");
    assertThat(profile.hottestSlowPaths(5)).isEqualTo("AccessHooks.slow 50%");
  }

  @Test
  void theProgramsOwnWorkIsThatWithoutAHookInIt() {
    profile.add(stack(PROGRAM));
    profile.add(stack(JDK, PROGRAM, hook("enter", Compiled.ALONE)));
    assertThat(profile.percent(Part.PROGRAM)).isEqualTo(100);
    assertThat(profile.hottestLines(5)).isEmpty();
  }

  @Test
  void interpretedCodeIsToldApart() {
    Frame interpreted = new Frame(PROGRAM.type(), PROGRAM.method(), 7, Compiled.NOT);
    profile.add(stack(interpreted));
    profile.add(stack(CHECK, hook("readField", Compiled.NOT), interpreted));
    profile.add(stack(CHECK, hook("readField", Compiled.INLINED), interpreted));
    assertThat(profile.percent(Part.INTERPRETED)).isCloseTo(66.7, within(0.1));
    assertThat(profile.percent(Part.FIELDS)).isCloseTo(33.3, within(0.1));
  }

  @Test
  void theRestIsTheAgents() {
    profile.add(stack(JDK, CHECK, JDK, PROGRAM));
    assertThat(profile.percent(Part.AGENT)).isEqualTo(100);
    assertThat(profile.hottestLines(5)).isEmpty();
  }

  @Test
  void theHottestComeFirst() {
    Frame other = new Frame(PROGRAM.type(), "other", 8, Compiled.ALONE);
    for (Frame in : List.of(PROGRAM, other, other)) {
      profile.add(stack(hook("readField", Compiled.INLINED), in));
    }
    profile.add(List.of());
    assertThat(profile.samples()).isEqualTo(3);
    assertThat(profile.hottestLines(5)).isEqualTo("Colt.other:8 67%, Colt.run:7 33%");
    assertThat(profile.hottestLines(1)).isEqualTo("Colt.other:8 67%");
  }

  @Test
  void ofNothingNothingIsSaid() {
    Frame outside = new Frame(PROGRAM.type(), "validate", 9, Compiled.ALONE);
    profile.add(stack(hook("readField", Compiled.INLINED), outside, PROGRAM));
    assertThat(profile.samples()).isZero();
    assertThat(profile.percent(Part.PROGRAM)).isZero();
    assertThat(profile.hottestLines(5)).isEmpty();
  }
}
