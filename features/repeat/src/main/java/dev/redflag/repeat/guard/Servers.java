package dev.redflag.repeat.guard;

import dev.redflag.agent.tests.Reflective;
import dev.redflag.repeat.record.Effect;
import dev.redflag.text.Glob;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.nio.channels.Channel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Knows whose a network address is. It never looks a name up. Safe for use by several threads. */
final class Servers {
  private static final String LOCALHOST = "localhost";
  private static final int ANY_PORT = -1;

  private record Named(String host, int port) {}

  /** A socket of this JVM. It has its address only after the call that reports it. */
  private record Bound(String protocol, WeakReference<Object> socket) {}

  private final List<Named> named = new ArrayList<>();
  private final List<Bound> bound = new CopyOnWriteArrayList<>();
  private final Set<Path> boundFiles = ConcurrentHashMap.newKeySet();

  /** By port, the container that this JVM has created. */
  private final Map<String, WeakReference<Object>> containers = new ConcurrentHashMap<>();

  /** Takes the parts of the option {@code allowed-hosts} between its colons. */
  Servers(List<String> allowedHosts) {
    String host = "";
    for (String part : allowedHosts) {
      if (part.matches("\\d{1,5}")) { // No host is only a number.
        named.remove(new Named(host, ANY_PORT));
        named.add(new Named(host, Integer.parseInt(part)));
      } else {
        host = part.toLowerCase(Locale.ROOT);
        named.add(new Named(host, ANY_PORT));
      }
    }
  }

  /** Notes a socket of the JDK or of Netty that is about to get a port. */
  void addSocket(String protocol, Object socket) {
    bound.removeIf(each -> !isOpen(each.socket.get()));
    bound.add(new Bound(protocol, new WeakReference<>(socket)));
  }

  void addSocket(Path file) {
    boundFiles.add(file);
  }

  /** Notes the ports of a container, and returns false if it is kept for later builds. */
  boolean tryAddContainer(Object container) {
    if (Containers.isReused(container)) {
      return false;
    }
    Containers.portsOf(container)
        .forEach(port -> containers.put(port, new WeakReference<>(container)));
    return true;
  }

  boolean isNamed(InetSocketAddress address) {
    List<String> names =
        new ArrayList<>(List.of(nameOf(address), address.getAddress().getHostAddress()));
    if (isLoopback(address.getAddress())) {
      names.addAll(List.of(LOCALHOST, "127.0.0.1"));
    }
    return named.stream()
        .filter(entry -> entry.port == ANY_PORT || entry.port == address.getPort())
        .anyMatch(entry -> names.stream().anyMatch(name -> Glob.matches(entry.host, name)));
  }

  /** Returns true if an open socket of this JVM, or one of its containers, has an address. */
  boolean isOwn(String protocol, InetSocketAddress address) throws IOException {
    InetAddress host = address.getAddress();
    for (Bound each : bound) {
      InetSocketAddress own = each.protocol.equals(protocol) ? addressOf(each.socket.get()) : null;
      if (own != null
          && own.getPort() == address.getPort()
          && (own.getAddress().equals(host)
              || host.isAnyLocalAddress()
              || own.getAddress().isAnyLocalAddress())
          && isOfThisMachine(host)) {
        return true;
      }
    }
    WeakReference<Object> known = containers.get(Integer.toString(address.getPort()));
    Object container = known == null ? null : known.get();
    return known != null
        && (isOfThisMachine(host)
            || (container != null
                && nameOf(address).equals(Reflective.call(container, "getHost"))));
  }

  boolean isOwn(Path socket) {
    return boundFiles.contains(socket);
  }

  private static boolean isOpen(@Nullable Object socket) {
    if (socket instanceof ServerSocket server) {
      return !server.isClosed();
    } else if (socket instanceof Channel channel) {
      return channel.isOpen();
    }
    return socket != null && Reflective.get(socket, "isOpen").equals(true);
  }

  /** A channel's own method would wait for a lock that another thread may hold. */
  private static @Nullable InetSocketAddress addressOf(@Nullable Object socket) {
    if (socket == null || !isOpen(socket)) {
      return null;
    } else if (socket instanceof ServerSocket server) {
      return (InetSocketAddress) server.getLocalSocketAddress();
    }
    return (InetSocketAddress)
        (socket instanceof Channel
            ? Reflective.field(socket, "localAddress")
            : Reflective.call(socket, "localAddress"));
  }

  /** Returns true if an address belongs to this machine, and no process listens on its port. */
  static boolean isClosed(String protocol, InetSocketAddress address) throws IOException {
    return isOfThisMachine(address.getAddress())
        && !OpenPorts.now().contains(protocol, address.getPort());
  }

  static Effect effectOf(InetSocketAddress address) {
    // The option has no room for the colons of an IPv6 address.
    return isLoopback(address.getAddress())
        ? new Effect(Effect.Kind.SERVER, LOCALHOST + ':' + address.getPort())
        : new Effect(Effect.Kind.HOST, nameOf(address).replaceAll("[:%]", "?"));
  }

  private static String nameOf(InetSocketAddress address) {
    return address.getHostString().toLowerCase(Locale.ROOT);
  }

  private static boolean isLoopback(InetAddress address) {
    return address.isLoopbackAddress() || address.isAnyLocalAddress();
  }

  /** The other addresses of the loopback device are virtual, and may lead anywhere. */
  private static boolean isOfThisMachine(InetAddress address) throws IOException {
    NetworkInterface device =
        isLoopback(address) ? null : NetworkInterface.getByInetAddress(address);
    return isLoopback(address) || (device != null && !device.isLoopback());
  }
}
