package dev.redflag.instrument.cache;

import dev.redflag.instrument.link.SharedStrings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads what an {@link EntryWriter} wrote. The caller has verified the entry's checksum. */
public final class EntryReader {
  private final byte[] bytes;
  private final List<String> strings = new ArrayList<>();
  private int position;

  public EntryReader(byte[] bytes) {
    this.bytes = bytes;
  }

  public long longNumber() {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = bytes[position++];
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }

  public int number() {
    return (int) longNumber();
  }

  public boolean flag() {
    return longNumber() != 0;
  }

  public String string() {
    return Objects.requireNonNull(nullableString());
  }

  /** Returns a shared string, because the sites of many classes share their names. */
  public @Nullable String nullableString() {
    int code = number();
    if (code != EntryWriter.NEW_STRING) {
      return code == EntryWriter.NULL_STRING
          ? null
          : strings.get(code - EntryWriter.FIRST_REPEATED);
    }
    char[] chars = new char[number()];
    for (int i = 0; i < chars.length; i++) {
      chars[i] = (char) longNumber();
    }
    String text = SharedStrings.of(new String(chars));
    strings.add(text);
    return text;
  }

  public byte[] bytes() {
    int length = number();
    position += length;
    return Arrays.copyOfRange(bytes, position - length, position);
  }
}
