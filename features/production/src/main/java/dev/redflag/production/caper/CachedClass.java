package dev.redflag.production.caper;

import dev.redflag.production.instrument.escape.EscapeWeaver.Woven;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** The format in which the class cache holds a class that Caper has instrumented. */
@NullMarked
final class CachedClass {
  private static final int HEADER_BYTES = (2 * Integer.BYTES) + 1;

  private CachedClass() {}

  static byte[] encode(Woven woven) {
    return ByteBuffer.allocate(HEADER_BYTES + woven.bytes().length)
        .putInt(woven.sites())
        .put((byte) (woven.isNative() ? 1 : 0))
        .putInt(woven.barriers())
        .put(woven.bytes())
        .array();
  }

  static Woven decode(byte[] entry) {
    ByteBuffer header = ByteBuffer.wrap(entry);
    return new Woven(
        Arrays.copyOfRange(entry, HEADER_BYTES, entry.length),
        header.getInt(),
        header.get() != 0,
        header.getInt());
  }
}
