package dev.redflag.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/** Detects the encoding of a stream and decodes it, without failing on invalid bytes. */
final class Decoder {
  /** An invalid byte is delivered as this unpaired low surrogate plus the byte's value. */
  static final char INVALID = 0xDC00;

  private static final int BUFFER = 8192;

  private final String file;
  private final InputStream in;
  private final SizeLimit limit;
  private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER).flip();
  private final CharBuffer chars = CharBuffer.allocate(BUFFER).flip();
  private final CharsetDecoder decoder;
  private long size;
  private boolean ended;

  Decoder(String file, InputStream in, SizeLimit limit) throws IOException {
    this.file = file;
    this.in = in;
    this.limit = limit;
    fill();
    this.decoder = detect().newDecoder();
  }

  /** Uses the byte order mark or, without one, the zero bytes of two ASCII characters. */
  private Charset detect() {
    int first = byteAt(0);
    int second = byteAt(1);
    int third = byteAt(2);
    int fourth = byteAt(3);
    if (first == 0xFF && second == 0xFE) {
      return third == 0 && fourth == 0 ? Charset.forName("UTF-32LE") : StandardCharsets.UTF_16LE;
    }
    if (first == 0xFE && second == 0xFF) {
      return StandardCharsets.UTF_16BE;
    }
    if (first == 0 && second == 0 && third == 0xFE && fourth == 0xFF) {
      return Charset.forName("UTF-32BE");
    }
    if (first > 0 && second == 0 && third > 0 && fourth == 0) {
      return StandardCharsets.UTF_16LE;
    }
    if (first == 0 && second > 0 && third == 0 && fourth > 0) {
      return StandardCharsets.UTF_16BE;
    }
    return StandardCharsets.UTF_8;
  }

  private int byteAt(int index) {
    return index < bytes.limit() ? bytes.get(index) & 0xFF : -1;
  }

  /** Returns the next character, or -1 at the end. */
  int read() throws IOException {
    while (!chars.hasRemaining()) {
      if (ended && !bytes.hasRemaining()) {
        return -1;
      }
      decode();
    }
    return chars.get();
  }

  private void decode() throws IOException {
    chars.clear();
    CoderResult result = decoder.decode(bytes, chars, ended);
    if (result.isError()) {
      for (int i = 0; i < result.length() && chars.hasRemaining(); i++) {
        chars.put((char) (INVALID + (bytes.get() & 0xFF)));
      }
    } else if (result.isUnderflow() && !ended) {
      fill();
    }
    chars.flip();
  }

  private void fill() throws IOException {
    bytes.compact();
    byte[] more = in.readNBytes(bytes.remaining());
    ended = more.length < bytes.remaining();
    bytes.put(more).flip();
    size += more.length;
    limit.check(file, size);
  }

  Charset charset() {
    return decoder.charset();
  }
}
