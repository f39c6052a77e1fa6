package dev.redflag.runtime.jdk.net;

import dev.redflag.runtime.jdk.net.Endpoint.Link;
import dev.redflag.runtime.sync.SyncObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Pairs the two sockets of a connection.
 *
 * <p>Two sockets are peers if each one's local port is the other's remote port. A socket joins its
 * connection at its first operation after both ports are known, so either end may come first, and
 * may be closed and collected before the other arrives. If the peer is in another process, it never
 * arrives, and nobody acquires what the socket releases.
 *
 * <p>All state is guarded by the monitor of this class, which a socket takes when it connects,
 * joins and closes, but not when it reads or writes.
 */
final class Connections {
  /** Directions that are remembered. Sockets that have joined keep theirs beyond that. */
  private static final int CAPACITY = 1 << 14;

  /** By sending and receiving port, oldest first. */
  private static final Map<Integer, Direction> DIRECTIONS = new LinkedHashMap<>();

  /** Sockets that have begun to connect and have not joined yet. */
  private static final List<Endpoint> CONNECTING = new ArrayList<>();

  private Connections() {}

  /** Returns the connection of a socket, or null if it is not connected by TCP. */
  static @Nullable Link of(Object socket) {
    Endpoint endpoint = Endpoint.of(socket);
    Link known = endpoint.link;
    if (known != null) {
      return known;
    }
    int local = Ports.local(socket);
    int remote = Ports.remote(socket);
    return local <= Ports.NONE || remote <= Ports.NONE
        ? null
        : join(endpoint, (local << 16) | remote);
  }

  private static synchronized Link join(Endpoint endpoint, int key) {
    Link known = endpoint.link;
    if (known != null) {
      return known;
    }
    Direction previous = DIRECTIONS.get(key);
    if (previous != null && previous.hasSender && direction(reverse(key)).closed) {
      forget(key); // an earlier connection had the same ports
    }
    Link link = new Link(key, direction(key), direction(reverse(key)));
    link.out().hasSender = true;
    link.out().closed = false;
    link.out().connect = endpoint.connect;
    CONNECTING.remove(endpoint);
    endpoint.link = link;
    return link;
  }

  private static int reverse(int key) {
    return Integer.rotateLeft(key, 16);
  }

  private static Direction direction(int key) {
    Direction known = DIRECTIONS.get(key);
    if (known != null) {
      return known;
    }
    if (DIRECTIONS.size() >= CAPACITY) {
      DIRECTIONS.remove(DIRECTIONS.keySet().iterator().next());
    }
    Direction made = new Direction();
    DIRECTIONS.put(key, made);
    return made;
  }

  private static void forget(int key) {
    DIRECTIONS.remove(key);
    DIRECTIONS.remove(reverse(key));
  }

  /** Registers a socket that is about to connect to a port, with what it has released before. */
  static synchronized void beginConnect(Object socket, int port, SyncObject released) {
    Endpoint endpoint = Endpoint.of(socket);
    if (endpoint.link != null || endpoint.connect != null) {
      return; // a second connect, which fails
    }
    for (int i = CONNECTING.size() - 1; i >= 0; i--) {
      if (CONNECTING.get(i).get() == null) {
        CONNECTING.remove(i);
      }
    }
    endpoint.connect = released;
    endpoint.target = port;
    CONNECTING.add(endpoint);
  }

  /**
   * Returns what the peer of an accepted socket released before it connected. If the peer does not
   * know its own port yet, it is one of the sockets that are connecting to this port, and the
   * releases of all of them are returned.
   */
  static synchronized List<SyncObject> connectsOf(Link accepted) {
    List<SyncObject> connects = new ArrayList<>();
    Direction in = accepted.in();
    if (in.connect != null) {
      connects.add(in.connect);
    } else if (!in.hasSender) {
      for (Endpoint candidate : CONNECTING) {
        if (candidate.connect != null && candidate.target == accepted.key() >>> 16) {
          connects.add(candidate.connect);
        }
      }
    }
    return connects;
  }

  /** Records that a socket is being closed. */
  static synchronized void close(Object socket) {
    Endpoint endpoint = Endpoint.of(socket);
    CONNECTING.remove(endpoint);
    Link link = endpoint.link;
    if (link != null) {
      link.out().closed = true;
      if (link.in().closed && DIRECTIONS.get(link.key()) == link.out()) {
        forget(link.key());
      }
    }
  }
}
