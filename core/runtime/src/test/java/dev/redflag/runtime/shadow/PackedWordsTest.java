package dev.redflag.runtime.shadow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PackedWordsTest {
  private static final int THREAD = Epoch.MAX_THREAD;

  private final PackedWords packer = new PackedWords();

  private static long[] randomWords(int locations, Random random) {
    long[] words = new long[2 * locations];
    for (int i = 0; i < words.length; i++) {
      long fresh =
          Epoch.at(
              Epoch.of(THREAD, 1 + random.nextInt(Epoch.MAX_CLOCK)),
              random.nextInt(Epoch.MAX_SITE + 1));
      words[i] =
          switch (random.nextInt(3)) {
            case 0 -> Epoch.NONE;
            case 1 -> i < 2 ? fresh : words[i - 2];
            default -> fresh;
          };
    }
    return words;
  }

  private long[] unpack(int position, int locations) {
    long[] words = new long[2 * locations];
    PackedWords.unpack(packer.toArray(), position, words);
    return words;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 63, 64, 65, 1_024})
  void eachRecordKeepsItsWords(int locations) {
    Random random = new Random(locations);
    long[] first = randomWords(locations, random);
    long[] second = randomWords(locations, random);

    assertThat(packer.add(first, Memory.LONGS, locations, THREAD)).isTrue();
    int position = packer.size();
    assertThat(packer.add(second, Memory.LONGS, locations, THREAD)).isTrue();

    assertThat(unpack(0, locations)).isEqualTo(first);
    assertThat(unpack(position, locations)).isEqualTo(second);
  }

  @Test
  void otherWordsAreLeftOutAndReported() {
    long own = Epoch.at(Epoch.of(THREAD, 5), 7);
    long[] words = {own, Epoch.SHARED, Epoch.LOCKED, Epoch.of(3, 1)};

    assertThat(packer.add(words, Memory.LONGS, 2, THREAD)).isFalse();

    assertThat(unpack(0, 2)).containsExactly(own, 0, 0, 0);
  }
}
