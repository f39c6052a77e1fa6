package dev.redflag.text;

import org.jspecify.annotations.NullMarked;

/** The names of tests, as in {@code com.acme.CartTest#adds[1]}. */
@NullMarked
public final class TestNames {
  private TestNames() {}

  /** Returns the name of a test without what distinguishes its variants. */
  public static String methodOf(String test) {
    return test.replaceFirst("(?s)(#.[^\\[(]*)[\\[(].*", "$1");
  }
}
