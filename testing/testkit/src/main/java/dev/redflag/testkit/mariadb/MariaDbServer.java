package dev.redflag.testkit.mariadb;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A MariaDB server on the loopback address. Its programs come from the path or from Debian. */
public final class MariaDbServer implements AutoCloseable {
  /** A user who may do everything, without a password. */
  public static final String USER = "root";

  private static final String HOST = "127.0.0.1";

  private final Process process;
  private final int port;

  private MariaDbServer(Process process, int port) {
    this.process = process;
    this.port = port;
  }

  /** Starts a server with the empty database {@code test}, and waits until it is ready. */
  public static MariaDbServer start(Path directory) throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    Path data = directory.toAbsolutePath().resolve("data");
    Files.createDirectories(data.resolve("test"));
    Process process =
        new ProcessBuilder(
                findServer().toString(),
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + data,
                "--socket=" + directory.toAbsolutePath().resolve("socket"),
                "--bind-address=" + HOST,
                "--port=" + port,
                "--skip-grant-tables",
                "--loose-innodb-snapshot-isolation=off", // the default before MariaDB 11.6
                "--innodb-flush-log-at-trx-commit=0")
            .redirectErrorStream(true)
            .start();
    BufferedReader log = process.inputReader(StandardCharsets.UTF_8);
    StringBuilder seen = new StringBuilder();
    for (String line = log.readLine(); line != null; line = log.readLine()) {
      if (line.contains("ready for connections")) {
        Thread drain = new Thread(() -> log.lines().forEach(later -> {}), "MariaDB log");
        drain.setDaemon(true);
        drain.start();
        return new MariaDbServer(process, port);
      }
      seen.append(line).append('\n');
    }
    throw new IOException("MariaDB did not start:\n" + seen);
  }

  private static Path findServer() throws IOException {
    return Stream.of(
            (System.getenv("PATH") + File.pathSeparator + "/usr/sbin")
                .split(File.pathSeparator, -1))
        .map(directory -> Path.of(directory, "mariadbd"))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(() -> new IOException("install MariaDB, so that mariadbd is on the path"));
  }

  /** Returns the JDBC URL of the database {@code test}. */
  public String url() {
    return "jdbc:mariadb://" + HOST + ":" + port + "/test?sslMode=disable";
  }

  @Override
  public void close() {
    process.toHandle().destroyForcibly();
    process.onExit().join();
  }
}
