package dev.redflag.text;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds the causes of an exception, which often say more than its own message. */
public final class Throwables {
  /** Causes may form a cycle. */
  private static final int MAX_LENGTH = 50;

  private Throwables() {}

  /** Returns an exception, followed by its causes. */
  public static List<Throwable> chainOf(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_LENGTH).toList();
  }

  /** Returns the last cause of an exception, or the exception itself if it has none. */
  public static Throwable rootOf(Throwable thrown) {
    List<Throwable> chain = chainOf(thrown);
    return chain.get(chain.size() - 1);
  }
}
