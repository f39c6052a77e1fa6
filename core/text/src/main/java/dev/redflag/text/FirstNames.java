package dev.redflag.text;

import java.util.Collection;
import org.jspecify.annotations.NullMarked;

/** Names in a sentence, of which there may be very many. */
@NullMarked
public final class FirstNames {
  private static final int MOST = 3;

  private FirstNames() {}

  /** The first few, with a mark where there are more. */
  public static String of(Collection<String> names) {
    String first = String.join(", ", names.stream().limit(MOST).toList());
    return names.size() > MOST ? first + ", …" : first;
  }
}
