package dev.redflag.agent.guard;

import dev.redflag.analysis.file.OpenPorts;
import dev.redflag.text.Glob;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Decides which network addresses a repetition may use. It never looks a name up. */
final class Servers {
  private static final String LOCALHOST = "localhost";
  private static final int ANY_PORT = -1;

  private record Allowed(String host, int port) {}

  private final OpenPorts before;
  private final List<Allowed> allowed = new ArrayList<>();
  private final Set<String> started = ConcurrentHashMap.newKeySet();

  /** Creates the rule, given the parts of the option {@code allowed-hosts} between its colons. */
  Servers(OpenPorts before, List<String> allowedHosts) {
    this.before = before;
    String host = "";
    for (String part : allowedHosts) {
      if (part.matches("\\d{1,5}")) { // No host is only a number.
        allowed.remove(new Allowed(host, ANY_PORT));
        allowed.add(new Allowed(host, Integer.parseInt(part)));
      } else {
        host = part.toLowerCase(Locale.ROOT);
        allowed.add(new Allowed(host, ANY_PORT));
      }
    }
  }

  /** Returns the effect of sending to an address, or null if it is allowed. */
  @Nullable Effect effectOf(String protocol, InetSocketAddress socket) throws IOException {
    InetAddress address = socket.getAddress();
    if (address == null) {
      return null; // The JDK sends nothing to a name that it has not resolved.
    }
    int port = socket.getPort();
    boolean isLoopback = address.isLoopbackAddress() || address.isAnyLocalAddress();
    if (isLoopback && !before.contains(protocol, port)) {
      return null;
    }
    String name = socket.getHostString().toLowerCase(Locale.ROOT);
    List<String> names = new ArrayList<>(List.of(name, address.getHostAddress()));
    if (isLoopback) {
      names.addAll(List.of(LOCALHOST, "127.0.0.1"));
    }
    for (Allowed entry : allowed) {
      if ((entry.port == ANY_PORT || entry.port == port)
          && names.stream().anyMatch(each -> Glob.matches(entry.host, each))) {
        return null;
      }
    }
    if (!isLoopback && isNewOnThisMachine(protocol, socket)) {
      return null;
    }
    // The option has no room for the colons of an IPv6 address.
    return isLoopback
        ? new Effect(Effect.Kind.SERVER, LOCALHOST + ':' + port)
        : new Effect(Effect.Kind.HOST, name.replaceAll("[:%]", "?"));
  }

  /**
   * Many servers announce the address of the machine's network device. Unless a new one listens
   * there, a firewall may forward the port. Other addresses of the loopback device are virtual.
   */
  private boolean isNewOnThisMachine(String protocol, InetSocketAddress socket) throws IOException {
    if (!started.contains(protocol + socket) && !before.contains(protocol, socket.getPort())) {
      NetworkInterface device = NetworkInterface.getByInetAddress(socket.getAddress());
      if (device != null
          && !device.isLoopback()
          && OpenPorts.now().contains(protocol, socket.getPort())) {
        started.add(protocol + socket);
      }
    }
    return started.contains(protocol + socket);
  }
}
