package dev.redflag.instrument.cache;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds a cache entry. Numbers are variable-length, and a repeated string is written once. */
public final class EntryWriter {
  static final int NULL_STRING = 0;
  static final int NEW_STRING = 1;

  /** The code of the first string when it is repeated. */
  static final int FIRST_REPEATED = 2;

  private final Map<String, Integer> strings = new HashMap<>();
  private byte[] bytes = new byte[1024];
  private int length;

  public EntryWriter number(long value) {
    reserve(10);
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      bytes[length++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    bytes[length++] = (byte) rest;
    return this;
  }

  public EntryWriter flag(boolean value) {
    return number(value ? 1 : 0);
  }

  public EntryWriter string(@Nullable String text) {
    if (text == null) {
      return number(NULL_STRING);
    }
    Integer known = strings.putIfAbsent(text, FIRST_REPEATED + strings.size());
    if (known != null) {
      return number(known);
    }
    number(NEW_STRING).number(text.length());
    for (int i = 0; i < text.length(); i++) {
      number(text.charAt(i)); // UTF-8 would lose an unpaired surrogate, which a name may hold
    }
    return this;
  }

  public EntryWriter bytes(byte[] content) {
    number(content.length).reserve(content.length);
    System.arraycopy(content, 0, bytes, length, content.length);
    length += content.length;
    return this;
  }

  public byte[] toByteArray() {
    return Arrays.copyOf(bytes, length);
  }

  private void reserve(int more) {
    if (length + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, 2 * (length + more));
    }
  }
}
