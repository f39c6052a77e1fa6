package dev.redflag.analysis.finding;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ToolFramesTest {
  /** The first other frame is part of a failure's id, which baselines and schedule files store. */
  @Test
  void theFramesOfToolsAreThoseOfEarlierReleases() {
    assertThat(Frames.isTool("org.junit.Assert.fail(Assert.java:89)")).isTrue();
    assertThat(Frames.isTool("org.hamcrest.MatcherAssert.assertThat(MatcherAssert.java:20)"))
        .isFalse();
    assertThat(Frames.isTool("org.easymock.EasyMock.verify(EasyMock.java:1)")).isFalse();
  }
}
