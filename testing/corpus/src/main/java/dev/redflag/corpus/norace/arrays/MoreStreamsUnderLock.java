// row: 31
package dev.redflag.corpus.norace.arrays;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.io.BufferedOutputStream;
import java.io.BufferedWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.PushbackInputStream;
import java.io.PushbackReader;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Arrays that more streams access under their own lock, some of them called by reflection. */
public class MoreStreamsUnderLock {
  static final ByteArrayInputStream bytes = new ByteArrayInputStream(new byte[64]);
  static final ByteArrayInputStream behind = new ByteArrayInputStream(new byte[64]);
  static final PushbackInputStream pushed = new PushbackInputStream(behind, 2);
  static final StringReader string = new StringReader("a".repeat(64));
  static final PushbackReader reader = new PushbackReader(string, 2);
  static final ByteArrayOutputStream toBytes = new ByteArrayOutputStream();

  /** JDK 19 to 23 guard this stream by a private lock, and only a subclass by its monitor. */
  static final BufferedOutputStream buffered =
      Runtime.version().feature() >= 19 && Runtime.version().feature() <= 23
          ? new BufferedOutputStream(new ByteArrayOutputStream(), 64) {}
          : new BufferedOutputStream(new ByteArrayOutputStream(), 64);

  static final StringWriter text = new StringWriter();
  static final BufferedWriter writer = new BufferedWriter(text, 64);
  static final StringWriter printed = new StringWriter();
  static final PrintWriter print = new PrintWriter(printed);

  static final byte[] ofReflection = new byte[4];
  static final byte[] ofPushed = new byte[4];
  static final char[] ofReader = new char[4];
  static final byte[] byReflection = new byte[4];
  static final byte[] fromBuffered = new byte[4];
  static final byte[] fromGzip = new byte[4];
  static final byte[] fromZip = new byte[4];
  static final char[] fromWriter = new char[4];
  static final char[] fromPrint = new char[4];

  static GZIPOutputStream gzip;
  static ZipOutputStream zip;

  static void calls() throws Exception {
    InputStream.class.getMethod("read", byte[].class).invoke(bytes, (Object) ofReflection);
    pushed.read(ofPushed, 0, 4);
    reader.read(ofReader, 0, 4);
    ByteArrayOutputStream.class
        .getMethod("write", byte[].class, int.class, int.class)
        .invoke(toBytes, byReflection, 0, 4);
    buffered.write(fromBuffered, 0, 4);
    gzip.write(fromGzip, 0, 4);
    zip.write(fromZip, 0, 4);
    writer.write(fromWriter, 0, 4);
    print.write(fromPrint, 0, 4);
  }

  static void writes() {
    synchronized (bytes) {
      ofReflection[1]++;
    }
    synchronized (behind) {
      ofPushed[1]++;
    }
    synchronized (string) {
      ofReader[1]++;
    }
    synchronized (toBytes) {
      byReflection[1]++;
    }
    synchronized (buffered) {
      fromBuffered[1]++;
    }
    synchronized (gzip) {
      fromGzip[1]++;
    }
    synchronized (zip) {
      fromZip[1]++;
    }
    synchronized (text) {
      fromWriter[1]++;
    }
    synchronized (printed) {
      fromPrint[1]++;
    }
  }

  public static void main(String[] args) throws Exception {
    gzip = new GZIPOutputStream(new ByteArrayOutputStream());
    zip = new ZipOutputStream(new ByteArrayOutputStream());
    zip.putNextEntry(new ZipEntry("a"));
    Threads.run(
        () -> {
          writes();
          Barrier.signal(1);
          Barrier.await(2);
          writes();
          Barrier.signal(3);
          Barrier.await(4);
          calls();
        },
        () -> {
          Barrier.await(1);
          calls();
          Barrier.signal(2);
          Barrier.await(3);
          writes();
          calls();
          Barrier.signal(4);
        });
  }
}
