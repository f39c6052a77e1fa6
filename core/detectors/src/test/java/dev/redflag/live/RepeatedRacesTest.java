package dev.redflag.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.runtime.race.Races;
import java.redflag.Hook;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepeatedRacesTest {
  private static final int ELEMENTS = 5_000;

  @Test
  void aFrequentRaceIsCountedExactlyAndHidesNoOtherVariableAtItsSites() {
    Live.start();
    int here = Live.site();
    int there = Live.site();
    int[] ints = new int[ELEMENTS];
    long[] longs = new long[1];
    List<String> races =
        Live.racesOf(
            () -> {
              write(ints, longs, here);
              Live.elsewhere(() -> write(ints, longs, there));
            });

    assertThat(races).containsExactly("int[][0]", "long[][0]");
    List<Races.Tally> all = Races.tallies();
    assertThat(all.subList(all.size() - 2, all.size()))
        .extracting(Races.Tally::count)
        .containsExactly((long) ELEMENTS, 1L);
  }

  private static void write(int[] ints, long[] longs, int site) {
    for (int i = 0; i < ints.length; i++) {
      Hook.writeArray(ints, i, site);
    }
    Hook.writeArray(longs, 0, site);
  }
}
