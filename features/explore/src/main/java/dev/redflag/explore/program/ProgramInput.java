package dev.redflag.explore.program;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** Gives every schedule of a program the same standard input. */
final class ProgramInput {
  private static final int CHUNK = 8_192;

  private final InputStream source;

  /** What has been read from the source. Guarded by this object. */
  private byte[] bytes = new byte[0];

  private int size;

  ProgramInput(InputStream source) {
    this.source = source;
  }

  /** Returns a stream that starts at the beginning, and reads the source when it gets further. */
  InputStream open() {
    return new BufferedInputStream(new Cursor());
  }

  /** Returns what any schedule has read. */
  synchronized byte[] consumed() {
    return Arrays.copyOf(bytes, size);
  }

  private synchronized void append(byte[] chunk, int length) {
    bytes = size + length > bytes.length ? Arrays.copyOf(bytes, 2 * (size + length)) : bytes;
    System.arraycopy(chunk, 0, bytes, size, length);
    size += length;
  }

  private synchronized int copy(int position, byte[] into, int from, int length) {
    int count = Math.min(length, size - position);
    System.arraycopy(bytes, position, into, from, count);
    return count;
  }

  private synchronized int size() {
    return size;
  }

  private final class Cursor extends InputStream {
    private int position;

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
      if (length > 0 && position == size()) {
        byte[] chunk = new byte[CHUNK];
        int count = source.read(chunk);
        if (count < 0) {
          return -1;
        }
        append(chunk, count);
      }
      int count = copy(position, into, from, length);
      position += count;
      return count;
    }

    @Override
    public int available() throws IOException {
      return position < size() ? size() - position : source.available();
    }
  }
}
