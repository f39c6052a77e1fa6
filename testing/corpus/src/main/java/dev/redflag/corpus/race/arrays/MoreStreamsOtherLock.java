// row: 31
// variable: byte[]
// variable: char[]
package dev.redflag.corpus.race.arrays;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.io.BufferedOutputStream;
import java.io.BufferedWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.PushbackReader;
import java.io.StringReader;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.util.zip.GZIPOutputStream;

/** Arrays that streams access under their own lock, also by reflection, beside another lock. */
public class MoreStreamsOtherLock {
  static final ByteArrayInputStream bytes = new ByteArrayInputStream(new byte[64]);
  static final PushbackInputStream pushed =
      new PushbackInputStream(new ByteArrayInputStream(new byte[64]), 2);
  static final PushbackReader reader = new PushbackReader(new StringReader("a".repeat(64)), 2);
  static final ByteArrayOutputStream toBytes = new ByteArrayOutputStream();
  static final BufferedOutputStream buffered =
      new BufferedOutputStream(new ByteArrayOutputStream(), 64);
  static final BufferedWriter writer = new BufferedWriter(new StringWriter(), 64);

  static final byte[] ofReflection = new byte[4];
  static final byte[] ofPushed = new byte[4];
  static final char[] ofReader = new char[4];
  static final byte[] byReflection = new byte[4];
  static final byte[] fromBuffered = new byte[4];
  static final byte[] fromGzip = new byte[4];
  static final char[] fromWriter = new char[4];

  static final Object lock = new Object();

  public static void main(String[] args) throws Exception {
    GZIPOutputStream gzip = new GZIPOutputStream(new ByteArrayOutputStream());
    Method read = InputStream.class.getMethod("read", byte[].class);
    Method write =
        ByteArrayOutputStream.class.getMethod("write", byte[].class, int.class, int.class);
    Threads.run(
        () -> {
          read.invoke(bytes, (Object) ofReflection); // label: reflection
          pushed.read(ofPushed, 0, 4); // label: pushed
          reader.read(ofReader, 0, 4); // label: reader
          write.invoke(toBytes, byReflection, 0, 4); // label: by
          buffered.write(fromBuffered, 0, 4); // label: buffered
          gzip.write(fromGzip, 0, 4); // label: gzip
          writer.write(fromWriter, 0, 4); // label: writer
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          synchronized (lock) {
            ofReflection[1]++; // race with: reflection
            ofPushed[1]++; // race with: pushed
            ofReader[1]++; // race with: reader
            byReflection[1]++; // race with: by
            fromBuffered[1]++; // race with: buffered
            fromGzip[1]++; // race with: gzip
            fromWriter[1]++; // race with: writer
          }
        });
  }
}
