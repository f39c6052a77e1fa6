package dev.redflag.testkit.postgres;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A PostgreSQL server on the loopback address, with the default settings: it loses nothing of what
 * it acknowledged when it is killed. Its programs come from the directory in the system property
 * {@code redflag.postgres}, from the path, or from Debian's {@code /usr/lib/postgresql}.
 */
public final class PostgresServer implements AutoCloseable {
  /** A user who may do everything, without a password. */
  public static final String USER = "postgres";

  private static final String HOST = "127.0.0.1";

  /** PostgreSQL does not run as root, so root starts it as this user. */
  private static final String UNPRIVILEGED = "nobody";

  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

  private final Path programs = findPrograms();
  private final Path folder;
  private final int port;

  private PostgresServer(Path folder, int port) throws IOException {
    this.folder = folder.toAbsolutePath();
    this.port = port;
  }

  /** Starts one whose data are in that folder, on a port that is free. */
  public static PostgresServer start(Path folder) throws IOException {
    PostgresServer server;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
      server = new PostgresServer(folder, free.getLocalPort());
    }
    if (IS_ROOT) {
      Files.setOwner(
          folder,
          folder
              .getFileSystem()
              .getUserPrincipalLookupService()
              .lookupPrincipalByName(UNPRIVILEGED));
    }
    server.run("initdb", "-U", USER, "-A", "trust", "-E", "UTF8", "--no-locale", "--no-sync");
    server.startAnew();
    return server;
  }

  private static Path findPrograms() throws IOException {
    List<Path> directories = new ArrayList<>();
    for (String entry :
        System.getProperty("redflag.postgres", System.getenv("PATH")).split(File.pathSeparator)) {
      directories.add(Path.of(entry));
    }
    Path debian = Path.of("/usr/lib/postgresql");
    if (Files.isDirectory(debian)) {
      try (Stream<Path> versions = Files.list(debian)) {
        versions.sorted(Comparator.reverseOrder()).forEach(v -> directories.add(v.resolve("bin")));
      }
    }
    return directories.stream()
        .filter(directory -> Files.isExecutable(directory.resolve("initdb")))
        .findFirst()
        .orElseThrow(
            () ->
                new IOException(
                    "install PostgreSQL, or name its programs with -Dredflag.postgres=DIR"));
  }

  private void run(String program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    if (IS_ROOT) {
      command.addAll(List.of("runuser", "-u", UNPRIVILEGED, "--"));
    }
    command.addAll(List.of(programs.resolve(program).toString(), "-D", "data"));
    command.addAll(List.of(arguments));
    Path log = folder.resolve(program + ".log");
    Process process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(command + " failed:\n" + Files.readString(log));
    }
  }

  /** Where it is. */
  public String url() {
    return "jdbc:postgresql://" + HOST + ":" + port + "/postgres";
  }

  /** Opens a connection as {@link #USER}. */
  public Connection connect() throws SQLException {
    return DriverManager.getConnection(url(), USER, "");
  }

  /** Kills the server with all that belongs to it, at once. */
  public void kill() throws IOException {
    String pid = Files.readAllLines(pidFile()).get(0);
    ProcessHandle server = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    ProcessHandle[] workers = server.descendants().toArray(ProcessHandle[]::new);
    server.destroyForcibly();
    for (ProcessHandle worker : workers) {
      worker.destroyForcibly();
    }
    server.onExit().join();
    for (ProcessHandle worker : workers) {
      worker.onExit().join();
    }
    Files.delete(pidFile());
  }

  /** Starts a server that was killed, where it was. */
  public void startAnew() throws IOException {
    String options = "-h " + HOST + " -p " + port + " -c unix_socket_directories=";
    run("pg_ctl", "-w", "-l", "server.log", "-o", options, "start");
  }

  private Path pidFile() {
    return folder.resolve("data/postmaster.pid");
  }

  @Override
  public void close() throws IOException {
    if (Files.exists(pidFile())) {
      run("pg_ctl", "-w", "-m", "immediate", "stop");
    }
  }
}
