package dev.redflag.dist;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Pattern;

/**
 * Answers Testcontainers as a Docker engine does, on a Unix domain socket. Each container appends a
 * line to the file {@code log} in its writable mounts. Its one port acknowledges each line.
 */
final class FakeDocker implements AutoCloseable {
  private static final Pattern WRITABLE_MOUNT = Pattern.compile("\"([^\":]+):/mounted:rw");

  final Path socket = Files.createTempDirectory("docker").resolve("docker.sock");

  private final ServerSocketChannel engine =
      ServerSocketChannel.open(StandardProtocolFamily.UNIX)
          .bind(UnixDomainSocketAddress.of(socket));
  private final ServerSocketChannel port =
      ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

  private interface Conversation {
    void hold(BufferedReader in, OutputStream out) throws IOException;
  }

  FakeDocker() throws IOException {
    serve(engine, this::answer);
    serve(
        port,
        (in, out) -> {
          while (in.readLine() != null) {
            out.write("ACK\n".getBytes(ISO_8859_1));
          }
        });
  }

  private static void serve(ServerSocketChannel server, Conversation conversation) {
    Thread.ofVirtual()
        .start(
            () -> {
              try (SocketChannel client = server.accept()) {
                serve(server, conversation);
                conversation.hold(
                    new BufferedReader(
                        new InputStreamReader(Channels.newInputStream(client), ISO_8859_1)),
                    Channels.newOutputStream(client));
              } catch (IOException e) {
                // The client or this server has closed.
              }
            });
  }

  private void answer(BufferedReader in, OutputStream out) throws IOException {
    String first = in.readLine();
    if (first == null) {
      return; // The client has only checked that the server listens.
    }
    String path = first.split("[ ?]", -1)[1].replaceFirst("^/v[\\d.]+", "");
    int length = 0;
    for (String line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
      if (line.startsWith("Content-Length: ")) {
        length = Integer.parseInt(line.substring(line.indexOf(' ') + 1));
      }
    }
    StringBuilder request = new StringBuilder();
    while (request.length() < length) {
      request.append((char) in.read());
    }

    WRITABLE_MOUNT.matcher(request).results().forEach(mount -> writeTo(Path.of(mount.group(1))));
    String body = bodyFor(path);
    out.write(
        "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(body.length(), body)
            .getBytes(ISO_8859_1));
  }

  private static void writeTo(Path mount) {
    try {
      Files.writeString(
          mount.resolve("log"), "ran;", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String bodyFor(String path) throws IOException {
    String binding =
        "[{'HostIp': '0.0.0.0', 'HostPort': '"
            + ((InetSocketAddress) port.getLocalAddress()).getPort()
            + "'}]";
    String json =
        switch (path.replaceFirst("^/(images|containers)/.+/", "/$1/")) {
          case "/info" -> "{'OSType': 'linux', 'MemTotal': 1073741824, 'ServerVersion': '28.0.0'}";
          case "/version" -> "{'Version': '28.0.0', 'ApiVersion': '1.48', 'Arch': 'amd64'}";
          case "/images/json" ->
              path.equals("/images/json") ? "[]" : "{'Id': '1', 'Created': '2026-01-01T00:00:00Z'}";
          case "/containers/json" ->
              path.equals("/containers/json")
                  ? "[]"
                  : "{'Id': '1', 'Name': '/one', 'Config': {'Labels': {}}, 'State': {'Running': true, 'Status': 'running', 'StartedAt': '2026-01-01T00:00:00Z'},"
                      + " 'NetworkSettings': {'Ports': {'8080/tcp': "
                      + binding
                      + "}}}";
          case "/containers/logs" -> "\1\0\0\0\0\0\0\10Started\n";
          case "/containers/archive" -> archive();
          default -> "{'Id': '1'}";
        };
    return json.replace('\'', '"');
  }

  /** Returns a tar file with one file, whose content is {@code dump}. */
  private static String archive() {
    char[] blocks = new char[2_048];
    "dump".getChars(0, 4, blocks, 0);
    "0000644\0"
        .repeat(3)
        .concat("00000000004\0".repeat(2))
        .concat("0000000\0")
        .getChars(0, 56, blocks, 100);
    "dump".getChars(0, 4, blocks, 512);
    return new String(blocks);
  }

  @Override
  public void close() throws IOException {
    engine.close();
    port.close();
    Distribution.delete(socket.getParent());
  }
}
