package dev.redflag.repeat.guard;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The ports of this machine on which something was listening at one moment.
 *
 * @param names each port with its protocol, as in {@code tcp/5432}, or only {@code all}
 */
record OpenPorts(Set<String> names) {
  private static final String ALL = "all";

  /** Stands for a list that could not be read, so that every port counts as open. */
  static final OpenPorts UNKNOWN = new OpenPorts(Set.of(ALL));

  /** The local port and the state in a table of Linux. */
  private static final Pattern KERNEL_ROW =
      Pattern.compile(" *\\d+: \\p{XDigit}+:(\\p{XDigit}{4}) \\S+ (0A|07) .*");

  /** A socket without a peer. The name of its state depends on the system's language. */
  private static final Pattern NETSTAT_ROW =
      Pattern.compile("(?i) *(tcp|udp)\\S* +(?:\\d+ +\\d+ +)?\\S+[.:](\\d+) +\\S+[.:][*0](?: .*)?");

  /** Lists the ports that are open now. */
  static OpenPorts now() {
    try {
      return Files.exists(Path.of("/proc/net/tcp")) ? ofKernel() : ofNetstat(runNetstat());
    } catch (IOException e) {
      return UNKNOWN;
    }
  }

  private static OpenPorts ofKernel() throws IOException {
    Set<String> names = new TreeSet<>();
    for (String table : List.of("tcp", "tcp6", "udp", "udp6")) {
      Path file = Path.of("/proc/net", table);
      for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
        Matcher row = KERNEL_ROW.matcher(line);
        if (row.matches() && row.group(2).equals(table.startsWith("tcp") ? "0A" : "07")) {
          names.add(table.substring(0, 3) + '/' + Integer.parseInt(row.group(1), 16));
        }
      }
    }

    return new OpenPorts(names);
  }

  private static String runNetstat() throws IOException {
    Process netstat = new ProcessBuilder("netstat", "-an").redirectErrorStream(true).start();
    try (InputStream in = netstat.getInputStream()) {
      return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
    }
  }

  /** Reads the output of {@code netstat -an}. Output without any port may be an error message. */
  static OpenPorts ofNetstat(String output) {
    Set<String> names = new TreeSet<>();
    for (String line : output.lines().toList()) {

      Matcher row = NETSTAT_ROW.matcher(line);
      if (row.matches()) {
        names.add(row.group(1).toLowerCase(Locale.ROOT) + '/' + row.group(2));
      }
    }
    return names.isEmpty() ? UNKNOWN : new OpenPorts(names);
  }

  /** Returns true if a port was open, given {@code tcp} or {@code udp}. */
  boolean contains(String protocol, int port) {
    return names.contains(ALL) || names.contains(protocol + '/' + port);
  }
}
