package dev.redflag.production.datacollider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.race.RaceRecord.LocationKind;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;

class OptimisticReadsTest {
  /** A JVM in the last phase of its exit has no list of its classes. */
  private static final Class<?>[] EXITING = null;

  private static OptimisticReads inJvmWith(Class<?>[] classes) {
    return new OptimisticReads(
        (Instrumentation)
            Proxy.newProxyInstance(
                OptimisticReadsTest.class.getClassLoader(),
                new Class<?>[] {Instrumentation.class},
                (proxy, method, arguments) -> classes));
  }

  private static AccessRecord access(boolean write) {
    StackTraceElement[] stack = {new StackTraceElement("a.Point", "distance", "Point.java", 1)};
    return new AccessRecord(write, null, "t", stack, stack, true, new String[0], null);
  }

  private static RaceRecord writeAgainst(AccessRecord other) {
    return new RaceRecord(
        "datacollider", LocationKind.FIELD, "a.Point.x", 0, true, 0, "", true, access(true), other);
  }

  @Test
  void noReadIsExcusedInAProgramWithoutAStampedLock() {
    assertThat(inJvmWith(new Class<?>[] {Object.class}).excuses(writeAgainst(access(false))))
        .isFalse();
  }

  @Test
  void whileTheJvmExitsEveryReadMayBeOptimisticButNoWrite() {
    assertThat(inJvmWith(EXITING).excuses(writeAgainst(access(false)))).isTrue();
    assertThat(inJvmWith(EXITING).excuses(writeAgainst(access(true)))).isFalse();
  }
}
