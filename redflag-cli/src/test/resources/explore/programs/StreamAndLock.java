import java.io.*;

/** A stream takes its own monitor and a buffer's in both orders. With an argument, in one order. */
public class StreamAndLock extends PrintStream {
  final Object buffer = new Object();
  final boolean fixed;

  StreamAndLock(boolean fixed) {
    super(OutputStream.nullOutputStream());
    this.fixed = fixed;
  }

  @Override
  public void write(byte[] bytes, int from, int length) {
    synchronized (buffer) {
    }
  }

  @Override
  public void flush() {
    synchronized (fixed ? this : buffer) {
      super.flush();
    }
  }

  public static void main(String[] args) throws Exception {
    StreamAndLock stream = new StreamAndLock(args.length > 0);
    Thread other = new Thread(stream::flush);
    other.start();
    stream.println("line");
    other.join();
  }
}
