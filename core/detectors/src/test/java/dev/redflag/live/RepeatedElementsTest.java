package dev.redflag.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.shadow.ShadowTable;
import dev.redflag.runtime.thread.CheckedElements;
import dev.redflag.runtime.thread.RacedRanges;
import java.redflag.Hook;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The caches of repeated array accesses skip work, and lose no race. */
class RepeatedElementsTest {
  private static final int LENGTH = 40_960;

  private final int[] array = new int[LENGTH];

  @BeforeAll
  static void start() {
    Live.start();
  }

  @AfterEach
  void noFault() {
    assertThat(Faults.first()).isNull();
  }

  private void readEveryThird(int site) {
    for (int pass = 0; pass < 40; pass++) {
      for (int i = 0; i < LENGTH; i += 3) {
        Hook.readArray(array, i, site);
      }
    }
  }

  /** Asks twice, because the answer is false when a search is due. */
  private boolean isSkipped(int index, boolean write, int site) {
    if (CheckedElements.trySkip(Hook.thread(), array, index, write)) {
      return true;
    }
    Hook.readArray(array, 0, site);
    Hook.readArray(array, 3, site); // One of the two is outside the checked range.
    return CheckedElements.trySkip(Hook.thread(), array, index, write);
  }

  @Test
  void onlyTheScatteredReadsOfThisEpochAreSkipped() {
    int site = Live.site();
    List<Integer> skipped = new ArrayList<>();
    List<Boolean> others = new ArrayList<>();
    Live.elsewhere(
        () -> {
          readEveryThird(site);
          IntStream.range(-1, LENGTH + 200)
              .filter(i -> isSkipped(i, false, site))
              .forEach(skipped::add);
          others.add(isSkipped(300, true, site));
          others.add(CheckedElements.trySkip(Hook.thread(), new int[LENGTH], 300, false));
          Hook.thread().releaseClock();
          others.add(isSkipped(300, false, site));
        });

    assertThat(skipped).allMatch(i -> i % 3 == 0 && i < LENGTH).hasSize(LENGTH / 3 + 1);
    assertThat(others).containsExactly(false, false, false);
  }

  @Test
  void scatteredReadsStillRace() {
    int read = Live.site();
    int write = Live.site();
    List<String> races =
        Live.racesOf(
            () -> {
              Hook.writeArray(array, 301, write);
              Live.elsewhere(
                  () -> {
                    readEveryThird(read);
                    Hook.readArray(array, 301, Live.site());
                  });
              Hook.writeArray(array, 300, Live.site());
            });

    assertThat(races).containsExactly("int[][301]", "int[][300]");
  }

  @Test
  void aRaceEndsTheBitsOfItsArray() {
    int site = Live.site();
    List<Boolean> skipped = new ArrayList<>();
    Live.racesOf(
        () ->
            Live.elsewhere(
                () -> {
                  readEveryThird(site);
                  skipped.add(isSkipped(300, false, site));
                  Live.elsewhere(() -> Hook.writeArray(array, 300, Live.site()));
                  skipped.add(isSkipped(300, false, site));
                }));

    assertThat(skipped).containsExactly(true, false);
  }

  private void readAll(int site) {
    for (int i = 0; i < LENGTH; i++) {
      Hook.readArray(array, i, site);
    }
  }

  /** Leaves each element read-shared, with a write that races with any further read. */
  private void raceOnEveryElement() {
    int write = Live.site();
    int read = Live.site();
    Live.elsewhere(() -> IntStream.range(0, LENGTH).forEach(i -> Hook.writeArray(array, i, write)));
    Live.elsewhere(() -> readAll(read));
  }

  private static long occurrences() {
    return Races.tallies().stream().mapToLong(Races.Tally::count).sum();
  }

  @Test
  void aSiteDoesNotRepeatItsRacesButAnotherSiteReportsItsOwn() {
    int often = Live.site();
    List<Long> counts = new ArrayList<>();
    List<String> races =
        Live.racesOf(
            () -> {
              raceOnEveryElement();
              Live.elsewhere(
                  () -> {
                    for (int pass = 0; pass < 4; pass++) {
                      readAll(often);
                      counts.add(occurrences());
                    }
                    Hook.readArray(array, 77, Live.site());
                  });
            });

    assertThat(counts.get(3)).isEqualTo(counts.get(2));
    assertThat(races).containsExactly("int[][0]", "int[][0]", "int[][77]");
  }

  @Test
  void aRacingWriteOrAReleaseEndsTheRangesOfARacedArray() {
    int site = Live.site();
    List<Boolean> covered = new ArrayList<>();
    Runnable look =
        () -> {
          long key = RacedRanges.keyOf(ShadowTable.ARRAYS.get(array), false);
          covered.add(RacedRanges.contains(Hook.thread(), key, site, 0, LENGTH));
        };
    Runnable readRange = () -> Hook.readRun(array, 0, LENGTH, Hook.thread(), site);
    Live.racesOf(
        () -> {
          raceOnEveryElement();
          Live.elsewhere(
              () -> {
                readRange.run();
                readRange.run();
                look.run();
                Live.elsewhere(() -> Hook.writeArray(array, 5, Live.site()));
                look.run();
                readRange.run();
                look.run();
                Hook.thread().releaseClock();
                look.run();
              });
        });

    assertThat(covered).containsExactly(true, false, true, false);
  }

  @Test
  void aSiteThatHasReadARacedArrayStillChecksItsWrite() {
    int site = Live.site();
    int other = Live.site();
    List<String> races =
        Live.racesOf(
            () -> {
              Live.elsewhere(() -> Hook.writeArray(array, 0, other));
              Live.elsewhere(() -> readAll(other));
              Live.elsewhere(
                  () -> {
                    Hook.readRun(array, 1, LENGTH, Hook.thread(), site);
                    Hook.readRun(array, 1, LENGTH, Hook.thread(), site);
                    Hook.writeRun(array, 9, 10, Hook.thread(), site);
                  });
            });

    assertThat(races).containsExactly("int[][0]", "int[][9]");
  }

  @Test
  void aStridedAccessRacesOnItsOwnElementsOnly() {
    int site = Live.site();
    List<String> races =
        Live.racesOf(
            () -> {
              Hook.checkProgression(array, 2_047, 1_023, -2, Hook.thread(), site, true);
              Live.elsewhere(
                  () -> {
                    Hook.checkProgression(array, 0, LENGTH, 2, Hook.thread(), Live.site(), false);
                    Hook.checkProgression(array, 1, 1_025, 2, Hook.thread(), Live.site(), false);
                    Hook.checkProgression(
                        array, 0, 3_075, 1_025, Hook.thread(), Live.site(), false);
                  });
            });

    assertThat(races).containsExactly("int[][1025]");
  }
}
