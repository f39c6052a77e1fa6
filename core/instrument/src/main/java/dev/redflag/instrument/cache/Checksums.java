package dev.redflag.instrument.cache;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Identifies content by its length and two CRCs. A {@code MessageDigest} would initialize the
 * program's security providers. The cache is private, so it need not resist forged collisions.
 */
public final class Checksums {
  private Checksums() {}

  /** Returns a checksum that can be part of a file name. */
  public static String of(byte[] content) {
    return Long.toHexString(of(content, content.length)) + '-' + content.length;
  }

  /** Returns a checksum that can be part of a file name. */
  public static String of(String text) {
    return of(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the checksum of the first bytes of an array. */
  static long of(byte[] content, int length) {
    CRC32 first = new CRC32();
    CRC32C second = new CRC32C();
    first.update(content, 0, length);
    second.update(content, 0, length);
    return (first.getValue() << 32) | second.getValue();
  }
}
