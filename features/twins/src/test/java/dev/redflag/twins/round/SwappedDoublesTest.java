package dev.redflag.twins.round;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.instrument.classfile.ClassFiles;
import dev.redflag.twins.shared.ThreadMocks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Finds the lines at which a test may put a double into state that the twins share. */
class SwappedDoublesTest {
  private static SwappedDoubles.Swaps swapsOf(Class<?> test, String method) {
    return new SwappedDoubles(test, new ClassFiles.OfLoader(test.getClassLoader()), name -> false)
        .of(method);
  }

  private static boolean swaps(Class<?> test, String method) {
    return swapsOf(test, method).any() != null;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"restoredByClosing", "savedAndRestored", "exchangedAndKept", "restoredByHelper"})
  void aSwapThatTheTestUndoesIsNamedWithItsLine(String test) {
    assertThat(swapsOf(SwapSamples.class, test).undone()).matches("SwapSamples\\.java:\\d+");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "staticStore",
        "setterOfBean",
        "lambdaAsFake",
        "reflection",
        "locator",
        "restoredInOwnObject",
        "delegateOfTest",
        "swappedTwice",
        "resetToNull",
        "keepsAnotherResult"
      })
  void aSwapThatRestoresNoEarlierObjectMisleadsNoLaterTest(String test) {
    assertThat(swapsOf(SwapSamples.class, test).undone()).isNull();
  }

  @Test
  void aTearDownUndoesOnlyTheSwapOfItsSetUpSafely() {
    assertThat(swapsOf(SwapSamples.Nested.class, "orders").undone()).isNull();
    assertThat(swapsOf(SwapSamples.Nested.class, "swapsAgain").undone()).isNotNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "staticStore",
        "instanceStore",
        "setter",
        "setterOfBean",
        "setterOfSingleton",
        "exchange",
        "reflection",
        "staticReflection",
        "reflectiveHelper",
        "helperOfTest",
        "inLambda",
        "lambdaAsFake",
        "handWrittenFake",
        "wrapped",
        "locator",
        "throughInterface",
        "restoredInOwnObject",
        "methodReference",
        "delegateOfTest",
        "builderThatMayBeShared",
        "builderThatMayBeCached",
        "fakeInTheSameFile"
      })
  void runsOnce(String test) {
    assertThat(swaps(SwapSamples.class, test)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "constructorArgument",
        "setterOfObjectAroundBean",
        "setterOfOwnObject",
        "setterOfFixture",
        "setterOfBuiltObject",
        "builderOfPlugIn",
        "partOfObjectWithConstants",
        "fluentInterface",
        "builderOfNestedFactories",
        "plainArgument",
        "realObject",
        "newRealObject",
        "callback",
        "threadLocal"
      })
  void runsAsTwins(String test) {
    assertThat(swaps(SwapSamples.class, test)).isFalse();
  }

  @Test
  void aSetUpCountsForEveryTestAndThatOfAWholeClassForNone() {
    assertThat(swaps(SwapSamples.InSetUp.class, "orders")).isTrue();
    assertThat(swaps(SwapSamples.ForAllTests.class, "orders")).isFalse();
  }

  @Test
  @SuppressWarnings({"unused", "EffectivelyPrivate"}) // The members are found by reflection.
  void aMockMakerWhoseStateIsUnknownIsAssumedToHaveMocks() {
    class Unknown {
      public void createStaticMock() {}
    }
    class Known extends Unknown {
      final Object mockedStatics = new Object();
    }
    class ForSubclasses extends Unknown {
      final Object subclassByteBuddyMockMaker = new Object();
    }
    assertThat(ThreadMocks.hidesMocks(new ForSubclasses())).isFalse();
    assertThat(ThreadMocks.hidesMocks(new Unknown())).isTrue();
    assertThat(ThreadMocks.hidesMocks(new Known())).isFalse();
    assertThat(ThreadMocks.hidesMocks(new Object())).isFalse();
  }
}
