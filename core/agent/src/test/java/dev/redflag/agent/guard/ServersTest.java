package dev.redflag.agent.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.redflag.analysis.file.OpenPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which addresses a repetition may use. No test connects to one. */
class ServersTest {
  private static final OpenPorts BEFORE = new OpenPorts(Set.of("tcp/5432", "tcp/3128"));

  private static InetSocketAddress loopback(int port) {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  private static InetSocketAddress other(int port) throws IOException {
    return new InetSocketAddress(
        InetAddress.getByAddress("db.test", new byte[] {(byte) 192, 0, 2, 1}), port);
  }

  @Test
  void onlyANewPortOnLoopbackNeedsNoConsent() throws IOException {
    Servers servers = new Servers(BEFORE, List.of());
    assertThat(servers.effectOf("tcp", loopback(8080))).isNull();
    assertThat(servers.effectOf("udp", loopback(5432))).isNull();
    assertThat(servers.effectOf("tcp", loopback(5432)))
        .isEqualTo(new Effect(Effect.Kind.SERVER, "localhost:5432"));
    assertThat(servers.effectOf("tcp", other(80)))
        .isEqualTo(new Effect(Effect.Kind.HOST, "db.test"));
  }

  @Test
  void aNewServerMayAnnounceTheMachinesAddress() throws IOException {
    InetAddress own = null;
    for (NetworkInterface device : NetworkInterface.networkInterfaces().toList()) {
      own = device.isLoopback() ? own : device.inetAddresses().findFirst().orElse(own);
    }
    assumeTrue(own != null && !OpenPorts.now().equals(OpenPorts.UNKNOWN), "no network device");
    InetSocketAddress announced;
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      announced = new InetSocketAddress(own, server.getLocalPort());
      Servers servers = new Servers(new OpenPorts(Set.of()), List.of());
      assertThat(servers.effectOf("tcp", announced)).isNull();
      assertThat(servers.effectOf("tcp", other(server.getLocalPort()))).isNotNull();
      assertThat(new Servers(OpenPorts.now(), List.of()).effectOf("tcp", announced)).isNotNull();
    }
  }

  @Test
  void aPortNarrowsTheHostBeforeIt() throws IOException {
    Servers servers = new Servers(BEFORE, List.of("localhost", "5432", "*.test"));
    assertThat(servers.effectOf("tcp", loopback(5432))).isNull();
    assertThat(servers.effectOf("tcp", loopback(3128))).isNotNull();
    assertThat(servers.effectOf("tcp", other(80))).isNull();
  }

  @Test
  void withoutAListEveryPortCountsAsOpen() throws IOException {
    Servers servers = new Servers(OpenPorts.ofNetstat("netstat: not found"), List.of());
    assertThat(servers.effectOf("tcp", loopback(8080))).isNotNull();
  }

  @Test
  void aListeningSocketIsListed() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(OpenPorts.now().names()).containsAnyOf("tcp/" + server.getLocalPort(), "all");
    }
  }

  @Test
  void theListsOfMacOsAndWindowsAreRead() throws IOException {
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
