package dev.redflag.text;

import java.util.Locale;

/** An enum whose constants have a name in files, such as {@code lost-update}. */
public interface Keyed {
  String name();

  /** Returns the name of this constant in files. */
  default String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the constant with a key, and throws an IllegalArgumentException if there is none. */
  static <E extends Enum<E> & Keyed> E parse(Class<E> type, String key) {
    return Enum.valueOf(type, key.toUpperCase(Locale.ROOT).replace('-', '_'));
  }
}
