package dev.redflag.runtime.jdk.net;

import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.doubt.PossibleEdges;
import dev.redflag.runtime.jdk.net.Endpoint.Link;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Work;
import dev.redflag.runtime.work.TestThreads;
import org.jspecify.annotations.Nullable;

/**
 * The releases and acquires of socket operations. Each direction of each connection has its own
 * sync objects. A read acquires all writes that the peer has begun so far, including those whose
 * bytes it has not reached.
 */
public final class SocketEdges {
  private static final Detector DETECTOR = Detectors.installed();

  /** Stands for all Unix domain channels, whose ends have no addresses to pair them by. */
  private static final Object UNIX_DOMAIN = new Object();

  private SocketEdges() {}

  /** Called before a socket connects to an address. */
  public static void connect(ThreadState t, Object socket, @Nullable Object address) {
    TestThreads.onSignal(t);
    int port = Ports.of(address);
    if (port != Ports.NONE) {
      SyncObject released = Direction.labelled();
      DETECTOR.release(t, released, EdgeKind.EDGE);
      Connections.beginConnect(socket, port, released);
    }
  }

  /** Called after a socket may have finished connecting. */
  public static void finishConnect(Object socket) {
    Connections.of(socket);
  }

  /** Called after a socket has been accepted. */
  public static void accept(ThreadState t, Object socket) {
    Link link = Connections.of(socket);
    if (link != null) {
      for (SyncObject connect : Connections.connectsOf(link)) {
        DETECTOR.acquire(t, connect, EdgeKind.EDGE);
      }
    }
  }

  /** Called before a socket writes data or, if {@code end} is true, ends its output. */
  public static void send(ThreadState t, Object socket, boolean end) {
    TestThreads.onSignal(t);
    Link link = Connections.of(socket);
    if (link != null) {
      link.out().senderTest = testOf(t);
      DETECTOR.release(t, end ? link.out().end : link.out().data, EdgeKind.EDGE);
    } else if (Ports.isUnixDomain(socket)) {
      PossibleEdges.release(t, UNIX_DOMAIN);
    }
  }

  /** Called before a socket is closed. */
  public static void close(ThreadState t, Object socket) {
    send(t, socket, true);
    Connections.close(socket);
  }

  /** Called after a socket has read data or, if {@code end} is true, met the end of its input. */
  public static void receive(ThreadState t, Object socket, boolean end) {
    Link link = Connections.of(socket);
    if (link != null) {
      recordContact(link.in().senderTest, testOf(t));
      DETECTOR.acquire(t, link.in().data, EdgeKind.EDGE);
      if (end) {
        DETECTOR.acquire(t, link.in().end, EdgeKind.EDGE);
      }
    } else if (Ports.isUnixDomain(socket)) {
      PossibleEdges.acquire(t, UNIX_DOMAIN, "a read from a Unix domain socket");
    }
  }

  private static @Nullable TestCase testOf(ThreadState t) {
    Work work = t.history.work;
    return work == null ? null : work.test();
  }

  private static void recordContact(@Nullable TestCase sender, @Nullable TestCase receiver) {
    if (sender != null && receiver != null && sender.isOtherTwinOf(receiver)) {
      sender.whole().contacts.hasConnectedTwins = true;
    }
  }
}
