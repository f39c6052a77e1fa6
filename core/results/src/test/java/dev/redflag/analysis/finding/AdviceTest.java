package dev.redflag.analysis.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.Races;
import dev.redflag.runtime.race.SharedPath;
import dev.redflag.runtime.race.VariableUse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdviceTest {
  @ParameterizedTest
  @CsvSource({
    "java.util.HashMap, guard each whole use",
    "java.util.ArrayList$Itr, guard each whole use",
    "java.text.SimpleDateFormat, DateTimeFormatter",
    "java.text.DecimalFormat, one instance per call",
    "javax.crypto.Mac, one instance per call",
    "java.util.BitSet, give each thread its own instance"
  })
  void fitsTheType(String type, String advice) {
    assertThat(Advice.of(Races.onObject(type, null, "a.B.m", "a.B.m"))).contains(advice);
  }

  @ParameterizedTest
  @CsvSource({
    "java.util.HashMap, SINGLE_STEPS, use a ConcurrentHashMap",
    "java.util.ArrayList$Itr, LOOP, use a CopyOnWriteArrayList",
    "java.util.LinkedHashMap, SINGLE_STEPS, use Collections.synchronizedMap",
    "java.util.LinkedHashMap, LOOP, hold one lock around the whole loop",
    "java.util.HashMap, CHECK_THEN_USE, hold one lock from the check"
  })
  void replacesACollectionOnlyIfThatRepairsItsUse(String type, VariableUse use, String advice) {
    assertThat(Advice.ofCollection(type, use)).startsWith(advice);
  }

  @Test
  void doesNotAskToChangeADependencysCode() {
    assertThat(Advice.of(Races.inJar("lib.jar", "lib.A.f"))).contains("upgrade it");
  }

  @Test
  void offersAStaticInitializerOnlyForAStaticField() {
    for (RaceClass pattern :
        List.of(RaceClass.LAZY_INITIALIZATION, RaceClass.DOUBLE_CHECKED_LOCKING)) {
      assertThat(Advice.ofField(pattern, true)).contains("static initializer");
      assertThat(Advice.of(Races.onField("a.B.f", "a.B.m", "a.B.m").withClass(pattern, "")))
          .contains("constructor")
          .doesNotContain("static");
    }
  }

  @Test
  void neverAsksToCreateAnEnumConstant() {
    Finding race =
        Races.onField("a.Coin.uses", "a.Coin.m", "a.Coin.m").withClass(RaceClass.LOST_UPDATE, "");
    SharedPath path = new SharedPath(List.of("a.Coin.DIME"), true, "a.Coin.DIME");
    assertThat(Advice.ofRoot(race, path, false)).contains("create that object for each call");
    assertThat(Advice.ofRoot(race, path, true)).contains("under one lock").doesNotContain("create");
  }
}
