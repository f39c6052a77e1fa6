package dev.redflag.runtime.shadow;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FootprintsTest {
  private final Footprints footprints = new Footprints();
  private final int[] array = new int[20];
  private final int[] other = new int[20];

  @Test
  void neighboursFollowOneAnother() {
    assertThat(footprints.follows(array, 3, false)).isFalse();
    assertThat(footprints.follows(array, 4, false)).isTrue();
    assertThat(footprints.follows(array, 3, false)).as("downwards").isTrue();
    assertThat(footprints.follows(array, 5, false)).as("a gap").isFalse();
    assertThat(footprints.follows(other, 6, false)).as("another array").isFalse();
    assertThat(footprints.follows(other, 7, true)).as("a write after a read").isFalse();
    assertThat(footprints.follows(other, 7, false)).isTrue();
  }

  @Test
  void aRangeGrowsAtBothEnds() {
    int number = footprints.room(false);
    Footprints.Range range = footprints.range(number);
    range.begin(array, 5, 1);
    assertThat(footprints.find(array, 7, false)).as("no neighbour").isEqualTo(-1);
    assertThat(footprints.find(array, 6, true)).as("a write").isEqualTo(-1);
    assertThat(footprints.find(array, 6, false)).isEqualTo(number);
    assertThat(range.add(6, 2)).isTrue();
    assertThat(range.add(4, 3)).isTrue();
    assertThat(range.add(5, 1)).as("accessed again").isFalse();
    assertThat(range.from()).isEqualTo(4);
    assertThat(range.to()).isEqualTo(7);
    assertThat(range.sites()[4]).isEqualTo(3);
    assertThat(range.take()).isSameAs(array);
    assertThat(range.take()).isNull();
  }

  @Test
  void whatIsDroppedIsCounted() {
    long before = Footprints.dropped();
    Footprints.Range range = footprints.range(footprints.room(false));
    range.begin(array, 5, 1);
    range.add(6, 1);
    footprints.drop();
    footprints.drop();
    assertThat(Footprints.dropped()).isEqualTo(before + 2);
  }

  @Test
  void sitesTakeTurns() {
    Footprints.Range range = footprints.range(0);
    range.begin(array, 0, 7);
    for (int i = 1; i < 12; i++) {
      assertThat(range.add(i, (i & 1) == 0 ? 7 : 8)).isTrue();
    }
    assertThat(range.add(12, 8)).as("out of turn").isFalse();
    assertThat(range.add(12, 7)).isTrue();
  }

  @Test
  void rangesOfFourArraysAreKept() {
    for (int i = 0; i < 4; i++) {
      footprints.range(footprints.room(true)).begin(new int[1], 0, 1);
    }
    int number = footprints.room(true);
    assertThat(footprints.isWritten(number)).isTrue();
    assertThat(footprints.range(number).take()).isNotNull();
    assertThat(footprints.isWritten(footprints.room(false))).isFalse();
  }

  private void putOff(boolean write) {
    footprints.range(footprints.room(write)).begin(array, 3, 1);
  }

  /** How many ranges there are; they are taken out. */
  private int left() {
    int left = 0;
    for (int i = 0; i < footprints.size(); i++) {
      left += footprints.range(i).take() == null ? 0 : 1;
    }
    return left;
  }

  @Test
  void aStretchBeginsAndEnds() {
    Object clock = new Object();
    assertThat(footprints.isOpen()).isFalse();
    footprints.begin(5, clock);
    assertThat(footprints.isOpen()).isTrue();
    assertThat(footprints.isOf(5, clock)).isTrue();
    assertThat(footprints.isOf(6, clock)).isFalse();
    assertThat(footprints.isOf(5, new Object())).isFalse();
    assertThat(footprints.end()).as("nothing was put off").isFalse();
    footprints.begin(5, clock);
    putOff(true);
    assertThat(footprints.end()).isTrue();
    assertThat(footprints.isOpen()).isFalse();
    assertThat(footprints.end()).as("it has ended").isFalse();
    footprints.begin(5, null);
    assertThat(footprints.isOpen()).as("without a clock").isFalse();
  }

  @Test
  void theElementsOfOneStretchDoNotFollowThoseOfAnother() {
    footprints.begin(5, this);
    footprints.follows(array, 3, false);
    footprints.end();
    footprints.begin(5, this);
    assertThat(footprints.follows(array, 4, false)).isFalse();
  }

  /** As where the stack overflows in the hook at the end, before it has taken the ranges out. */
  @Test
  void whatAStretchHasLeftIsNotOfTheNextOne() {
    footprints.begin(5, this);
    putOff(true);
    putOff(false);
    assertThat(footprints.end()).isTrue();
    footprints.begin(6, new Object());
    assertThat(left()).isZero();
  }

  /** As where it overflows in the call of that hook. */
  @Test
  void aStretchEndsByItsArrayAlone() {
    int[] stretch = footprints.begin(5, this);
    putOff(true);
    stretch[0] = 0;
    assertThat(footprints.isOpen()).isFalse();
    assertThat(footprints.end()).as("nobody enters it any more").isFalse();
    footprints.begin(5, this);
    assertThat(left()).isZero();
  }

  @Test
  void aStretchThatNeverEndedIsDropped() {
    footprints.begin(5, this);
    putOff(false);
    footprints.begin(6, this);
    assertThat(footprints.isOf(6, this)).isTrue();
    assertThat(left()).isZero();
    putOff(false);
    footprints.drop();
    assertThat(footprints.isOpen()).isFalse();
    assertThat(left()).isZero();
  }
}
