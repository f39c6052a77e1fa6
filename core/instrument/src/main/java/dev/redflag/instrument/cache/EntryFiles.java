package dev.redflag.instrument.cache;

import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A size-bounded directory of checksummed files, which several JVMs may use at once. No method
 * fails: a file that is missing, damaged or unreadable is absent, and a failed write is dropped.
 *
 * <p>A file is written in place, because its checksum hides an incomplete one. The file {@code
 * written} grows by one byte per block that any JVM is about to write. When it shows an eighth of
 * the limit, the oldest files are deleted until three quarters of the limit are left.
 *
 * <p>The code runs inside class loading. It uses {@code java.io} only, which an interrupt does not
 * affect, and no lambdas.
 */
public final class EntryFiles {
  /** The default limit, in bytes. */
  public static final long DEFAULT_LIMIT = 512L << 20;

  private static final String SUFFIX = ".woven";
  private static final int BLOCK = 4096;

  /** A JVM reserves one part in this many of the limit at a time. */
  private static final int RESERVATIONS = 1024;

  private final File directory;
  private final File ledger;
  private final long limit;

  /** The blocks that are entered in the ledger but not yet written. Guarded by this object. */
  private long reserved;

  /** Set after a failed write, because the next would probably fail too. */
  private volatile boolean readOnly;

  /** Uses an existing directory that only the current user can write to. */
  public EntryFiles(File directory, long limit) {
    this.directory = directory;
    this.ledger = new File(directory, "written");
    this.limit = limit;
  }

  /** Returns the content of a file, or null if it is absent. */
  byte @Nullable [] read(String name) {
    if (hasSecurityManager()) {
      return null;
    }
    File file = new File(directory, name + SUFFIX);
    long length = file.length() - Long.BYTES;
    if (length <= 0 || length > limit / 16) {
      return null;
    }
    byte[] content = new byte[(int) length];
    byte[] checksum = new byte[Long.BYTES];
    try (FileInputStream in = new FileInputStream(file)) {
      in.readNBytes(content, 0, content.length);
      in.readNBytes(checksum, 0, checksum.length);
    } catch (IOException e) {
      return null;
    }
    return Arrays.equals(checksum, checksum(content)) ? content : null;
  }

  /** Creates or replaces a file. */
  void write(String name, byte[] content) {
    if (readOnly || content.length > limit / 16 || hasSecurityManager()) {
      return;
    }
    byte[] stored = Arrays.copyOf(content, content.length + Long.BYTES);
    System.arraycopy(checksum(content), 0, stored, content.length, Long.BYTES);
    File file = new File(directory, name + SUFFIX);
    try {
      reserve(onDisk(stored.length) / BLOCK);
      try (FileOutputStream out = new FileOutputStream(file)) {
        out.write(stored);
      }
    } catch (IOException e) {
      readOnly = true;
      file.delete();
    }
  }

  /** Enters blocks in the ledger, with some more for the next files. */
  private synchronized void reserve(long blocks) throws IOException {
    if (blocks > reserved) {
      long more = blocks + limit / RESERVATIONS / BLOCK;
      try (FileOutputStream out = new FileOutputStream(ledger, true)) {
        out.write(new byte[(int) more]);
      }
      reserved += more;
      if (ledger.length() * BLOCK >= limit / 8 && ledger.delete()) {
        trim();
      }
    }
    reserved -= blocks;
  }

  /** Deletes the oldest entries, and never a file of another kind. */
  private void trim() {
    File[] files = directory.listFiles();
    if (files == null) {
      return;
    }
    long[] ages = new long[files.length]; // seconds in the upper half, the index in the lower
    int count = 0;
    for (int i = 0; i < files.length; i++) {
      if (files[i].getName().endsWith(SUFFIX)) {
        long seconds = Math.max(0, (System.currentTimeMillis() - files[i].lastModified()) / 1000);
        ages[count++] = (Math.min(seconds, Integer.MAX_VALUE) << 32) | i;
      }
    }
    Arrays.sort(ages, 0, count);
    long size = 0;
    for (int i = 0; i < count; i++) {
      File file = files[(int) ages[i]];
      size += onDisk(file.length());
      if (size > limit / 4 * 3) {
        file.delete();
      }
    }
  }

  private static long onDisk(long length) {
    return (length + BLOCK - 1) / BLOCK * BLOCK;
  }

  private static byte[] checksum(byte[] content) {
    return ByteBuffer.allocate(Long.BYTES).putLong(Checksums.of(content, content.length)).array();
  }

  /** A security manager would run the program's code in the middle of a transformation. */
  @SuppressWarnings("removal")
  private static boolean hasSecurityManager() {
    return System.getSecurityManager() != null;
  }
}
