import java.nio.*;
import org.agrona.concurrent.*;
import org.agrona.concurrent.ringbuffer.*;

/**
 * An off-heap Agrona ring buffer carries the index of a heap object. The bug: it is filled after
 * the send.
 */
public class OffHeapSignal {
  static class Quote {
    long price;
  }

  static long sum;

  public static void main(String[] args) throws Exception {
    boolean fixed = args.length > 0 && args[0].equals("fixed");
    RingBuffer ring =
        new ManyToOneRingBuffer(
            new UnsafeBuffer(ByteBuffer.allocateDirect(256 + RingBufferDescriptor.TRAILER_LENGTH)));
    Quote[] quotes = new Quote[40];
    for (int i = 0; i < quotes.length; i++) quotes[i] = new Quote();
    Thread feed =
        new Thread(
            () -> {
              UnsafeBuffer message = new UnsafeBuffer(new byte[4]);
              for (int i = 0; i < quotes.length; i++) {
                if (fixed) quotes[i].price = 5;
                message.putInt(0, i);
                while (!ring.write(1, message, 0, 4)) Thread.yield();
                if (!fixed) quotes[i].price = 5;
              }
            },
            "feed");
    feed.start();
    for (int received = 0; received < quotes.length; Thread.yield()) {
      received += ring.read((type, buffer, at, length) -> sum += quotes[buffer.getInt(at)].price);
    }
    feed.join();
    if (sum != 200) {
      System.out.println("HARM: sum " + sum);
      System.exit(1);
    }
  }
}
