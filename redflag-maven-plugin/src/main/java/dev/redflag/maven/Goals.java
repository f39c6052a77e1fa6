package dev.redflag.maven;

import java.util.List;

/** What the phases and goals of a command line mean for the goal {@code deep}. */
record Goals(List<String> words) {
  private static final String WITH_INTEGRATION_TESTS =
      "(post-)?integration-test|verify|install|deploy";
  private static final String WITH_TESTS =
      "test|prepare-package|package|pre-integration-test|" + WITH_INTEGRATION_TESTS;

  /** Returns true if the command line names a goal of this plugin. */
  boolean has(String goal) {
    return words.stream().anyMatch(word -> isOwn(word, goal));
  }

  private static boolean isOwn(String word, String goal) {
    return word.matches(".*redflag.*:" + goal + "(@.*)?");
  }

  /** Returns true if the user's own phases run tests, whose failures must then fail the build. */
  boolean runTests() {
    return words.stream().anyMatch(word -> word.matches(WITH_TESTS));
  }

  /** Returns true if the build reaches the phase verify. */
  boolean verify() {
    return words.stream().anyMatch(word -> word.matches("verify|install|deploy"));
  }

  boolean runTestsBeforeDeep() {
    return beforeDeep().runTests();
  }

  boolean runIntegrationTestsBeforeDeep() {
    return beforeDeep().words.stream().anyMatch(word -> word.matches(WITH_INTEGRATION_TESTS));
  }

  private Goals beforeDeep() {
    return new Goals(words.stream().takeWhile(word -> !isOwn(word, "deep")).toList());
  }

  /**
   * Returns true if a phase, or a goal of another plugin, may publish what the tests have passed.
   */
  boolean mayPublish() {
    return runTests()
        && words.stream()
            .anyMatch(
                word ->
                    word.matches("install|(site-)?deploy")
                        || (word.contains(":") && !word.contains("redflag")));
  }
}
