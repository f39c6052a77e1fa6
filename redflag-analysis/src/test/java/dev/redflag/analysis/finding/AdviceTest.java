package dev.redflag.analysis.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.Races;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdviceTest {
  @ParameterizedTest
  @CsvSource({
    "java.util.HashMap, ConcurrentHashMap",
    "java.util.ArrayList$Itr, CopyOnWriteArrayList",
    "java.text.SimpleDateFormat, DateTimeFormatter",
    "java.text.DecimalFormat, one instance per call",
    "javax.crypto.Mac, one instance per call",
    "java.util.BitSet, give each thread its own instance"
  })
  void fitsTheType(String type, String advice) {
    assertThat(Advice.of(Races.onObject(type, null, "a.B.m", "a.B.m"))).contains(advice);
  }

  @Test
  void doesNotAskToChangeADependencysCode() {
    assertThat(Advice.of(Races.inJar("lib.jar", "lib.A.f"))).contains("upgrade it");
  }
}
