package dev.redflag.repeat.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.agent.options.Options;
import dev.redflag.repeat.record.Effect;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which addresses a repetition may use. No test connects to one. */
class ServersTest {

  private static InetSocketAddress loopback(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  private static InetSocketAddress other(int port) throws IOException {
    return new InetSocketAddress(
        InetAddress.getByAddress("db.test", new byte[] {(byte) 192, 0, 2, 1}), port);
  }

  private static Rule ruleOf(Servers servers) throws Exception {
    return new Rule(
        Options.of(Map.of()).twins(),
        new BuildFiles(null, Path.of(""), List.of(), List.of()),
        servers);
  }

  private static ServerSocket listen(InetAddress address) throws IOException {
    return new ServerSocket(0, 1, address);
  }

  @Test
  void onlyAnOpenSocketOfThisJvmNeedsNoConsent() throws Exception {
    Servers servers = new Servers(List.of());
    Rule rule = ruleOf(servers);
    InetSocketAddress address;
    try (ServerSocket server = listen(InetAddress.getLoopbackAddress())) {
      address = loopback(server.getLocalPort());
      assertThat(rule.ofAddress("tcp", address).effect())
          .isEqualTo(new Effect(Effect.Kind.SERVER, "localhost:" + address.getPort()));

      servers.addSocket("tcp", server);
      assertThat(rule.ofAddress("tcp", address)).isEqualTo(Rule.Ruling.ALLOW);
      assertThat(servers.isOwn("udp", address)).isFalse();
      assertThat(servers.isOwn("tcp", new InetSocketAddress("127.0.0.2", address.getPort())))
          .isFalse();
      assertThat(rule.ofAddress("tcp", other(address.getPort())).effect())
          .isEqualTo(new Effect(Effect.Kind.HOST, "db.test"));
    }
    assertThat(servers.isOwn("tcp", address)).isFalse();
  }

  @Test
  void aServerOfThisJvmIsItsOwnUnderEachAddressOfTheMachine() throws IOException {
    Servers servers = new Servers(List.of());
    try (ServerSocketChannel server = ServerSocketChannel.open()) {
      servers.addSocket("tcp", server);
      int port = server.bind(null).socket().getLocalPort();
      assertThat(servers.isOwn("tcp", loopback(port))).isTrue();
      for (NetworkInterface device : NetworkInterface.networkInterfaces().toList()) {
        for (InetAddress own :
            device.isLoopback() ? List.<InetAddress>of() : device.inetAddresses().toList()) {
          assertThat(servers.isOwn("tcp", new InetSocketAddress(own, port))).isTrue();
        }
      }
      assertThat(servers.isOwn("tcp", other(port))).isFalse();
    }
  }

  @Test
  void aPortNarrowsTheHostBeforeIt() throws IOException {
    Servers servers = new Servers(List.of("localhost", "5432", "*.test"));
    assertThat(servers.isNamed(loopback(5432))).isTrue();
    assertThat(servers.isNamed(loopback(3128))).isFalse();
    assertThat(servers.isNamed(other(80))).isTrue();
  }

  @Test
  void withoutAListEveryPortCountsAsOpen() {
    assertThat(OpenPorts.ofNetstat("netstat: not found").contains("tcp", 8080)).isTrue();
  }

  @Test
  void aListeningSocketIsListed() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(OpenPorts.now().names()).containsAnyOf("tcp/" + server.getLocalPort(), "all");
    }
  }

  @Test
  void theListsOfMacOsAndWindowsAreRead() {
    String output =
        """
        tcp4       0      0  127.0.0.1.5432         *.*                    LISTEN
        tcp4       0      0  127.0.0.1.50000        127.0.0.1.5432         ESTABLISHED
          TCP    0.0.0.0:135            0.0.0.0:0              ABHÖREN
          UDP    [::]:500               *:*
        """;
    assertThat(OpenPorts.ofNetstat(output).names()).containsOnly("tcp/5432", "tcp/135", "udp/500");
  }
}
