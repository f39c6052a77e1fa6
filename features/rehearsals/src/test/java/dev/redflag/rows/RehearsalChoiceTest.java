package dev.redflag.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.rows.jdbc.Rehearsal;
import org.junit.jupiter.api.Test;

class RehearsalChoiceTest {
  @Test
  void aSiteGetsTwoRehearsalsAndAMethodThatOnlyReadsThree() {
    Attempts attempts = new Attempts();
    attempts.add("a.B.find", "@1", "", Rehearsal.Extent.READ_ONLY);
    attempts.add("a.B.find", "@1", "", Rehearsal.Extent.READ_ONLY);
    assertThat(attempts.allows("a.B.find", "@1", "")).isFalse();
    assertThat(attempts.allows("a.B.find", "@2", "")).isTrue();
    attempts.add("a.B.find", "@2", "", Rehearsal.Extent.READ_ONLY);
    assertThat(attempts.allows("a.B.find", "@3", "")).isFalse();
  }

  @Test
  void aFewOtherEnumConstantsAreRehearsedBeyondTheLimit() {
    Attempts attempts = new Attempts();
    StringBuilder rehearsed = new StringBuilder();
    String variants = "AAAAAABBBCDE";
    for (int site = 0; site < variants.length(); site++) {
      String variant = variants.substring(site, site + 1);
      if (attempts.allows("a.B.enrol", "@" + site, variant)) {
        attempts.add("a.B.enrol", "@" + site, variant, Rehearsal.Extent.COMPLETE);
        rehearsed.append(variant);
      }
    }
    assertThat(rehearsed).hasToString("AAAAABBCD");
  }

  @Test
  void testsOfBadInputLeaveRoomForTheOneThatWrites() {
    Attempts attempts = new Attempts();
    for (int site = 0; site < 10; site++) {
      attempts.add("a.B.enrol", "@" + site, "", Rehearsal.Extent.THREW);
    }
    assertThat(attempts.allows("a.B.enrol", "@10", "")).isTrue();
  }

  @Test
  void oneRehearsalShowsWhetherAMethodOnlyReads() {
    Attempts attempts = new Attempts();
    assertThat(attempts.hasOnlyRead("a.B.find")).isFalse();
    attempts.add("a.B.find", "@1", "", Rehearsal.Extent.READ_ONLY);
    assertThat(attempts.hasOnlyRead("a.B.find")).isTrue();
    attempts.add("a.B.find", "@2", "", Rehearsal.Extent.COMPLETE);
    assertThat(attempts.hasOnlyRead("a.B.find")).isFalse();
  }

  @Test
  void aLoadedTransactionManagerStopsNothingAndR2dbcIsNamed() {
    UnsupportedStacks stacks = new UnsupportedStacks();
    stacks.onClassLoad("jakarta/transaction/TransactionManager");
    assertThat(stacks.gap()).isNull();
    stacks.onClassLoad("io/r2dbc/spi/Statement");
    assertThat(stacks.gap()).isEqualTo("the application uses R2DBC");
  }
}
