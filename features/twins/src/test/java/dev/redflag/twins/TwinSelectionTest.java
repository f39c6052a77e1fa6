package dev.redflag.twins;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.agent.context.ClassRoles;
import dev.redflag.agent.options.BuildLayout;
import dev.redflag.agent.options.TwinOptions;
import dev.redflag.agent.tests.TestObserver;
import dev.redflag.analysis.finding.Remark;
import dev.redflag.instrument.config.NamePattern;
import dev.redflag.twins.TwinSelection.Mode;
import dev.redflag.twins.round.Rounds;
import dev.redflag.twins.round.TwinLog;
import dev.redflag.twins.shared.CodeRoles;
import java.util.List;
import org.junit.jupiter.api.Test;

class TwinSelectionTest {
  static class Base {
    public void inherited() {}
  }

  static final class Sample extends Base {
    public void sells() {}

    public void swaps() {
      Thread.UncaughtExceptionHandler saved = Thread.getDefaultUncaughtExceptionHandler();
      Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {});
      Thread.setDefaultUncaughtExceptionHandler(saved);
    }
  }

  private final TwinLog log = new TwinLog(true, false, () -> TestObserver.NONE);

  private TwinSelection selection(boolean all, String... notTwinned) {
    Rounds rounds =
        new Rounds(new CodeRoles(NamePattern.of("")), log, () -> new Class<?>[0], false);
    return new TwinSelection(
        new TwinOptions(
            all,
            "",
            List.of(notTwinned),
            List.of(),
            false,
            List.of(),
            List.of(),
            List.of(),
            List.of()),
        log,
        rounds,
        new ClassRoles(BuildLayout.UNKNOWN),
        () -> {},
        () -> TestObserver.NONE);
  }

  private static Mode decide(TwinSelection selection, String method, String obstacle)
      throws NoSuchMethodException {
    return selection.decide(
        Sample.class,
        Sample.class.getMethod(method),
        Sample.class.getName() + '#' + method,
        obstacle);
  }

  @Test
  void withTheOptionATestIsTwinnedAndItsOwnFailureExcused() throws NoSuchMethodException {
    TwinSelection all = selection(true);
    assertThat(decide(all, "sells", null)).isEqualTo(Mode.LENIENT);
    assertThat(all.excuses(new AssertionError())).isTrue();
    TwinSelection marked = selection(false);
    assertThat(decide(marked, "sells", null)).isEqualTo(Mode.ONCE);
    assertThat(marked.excuses(new AssertionError())).isFalse();
    assertThat(log.summary().notTwinned()).isEmpty();
  }

  @Test
  void eachTestThatRunsOnceIsCountedWithItsReason() throws NoSuchMethodException {
    assertThat(
            List.of(
                decide(selection(true, Base.class.getName()), "inherited", null),
                decide(selection(true, TwinSelectionTest.class.getName()), "sells", null),
                decide(selection(true), "sells", "it is isolated"),
                decide(selection(true), "swaps", null)))
        .containsOnly(Mode.ONCE);
    assertThat(decide(selection(true, Base.class.getName()), "sells", null))
        .isEqualTo(Mode.LENIENT);
    assertThat(log.summary().notTwinned())
        .extracting(Remark::reason)
        .map(reason -> reason.replaceFirst(":\\d+$", ""))
        .containsExactly(
            "it is excluded",
            "it is excluded",
            "it is isolated",
            "it swaps a mock or a fake into shared state at TwinSelectionTest.java");
  }
}
