package dev.redflag.cli.launch;

import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether it is safe to attach to a process. The JDK starts an attach by sending SIGQUIT,
 * which kills any process that does not handle that signal.
 */
@NullMarked
final class JvmProcess {
  private static final int SIGQUIT = 3;

  private JvmProcess() {}

  /** Returns why the process must be left alone, as a predicate, or null if attaching is safe. */
  static @Nullable String obstacle(long pid) {
    Path proc = Path.of("/proc", Long.toString(pid));
    try {
      if (!mapsJvmLibrary(proc)) {
        return "is not a JVM; jps lists the running JVMs";
      }
      List<String> status = Files.readAllLines(proc.resolve("status"), StandardCharsets.ISO_8859_1);
      return handlesQuit(status) || isListening(proc, lastValue(status, "NSpid:", pid + ""))
          ? null
          : "is a JVM that is still starting or does not allow attaching";
    } catch (IOException e) {
      // Without /proc, or without permission to read it, only the JVMs that jps lists are known.
      boolean listed = VirtualMachine.list().stream().anyMatch(vm -> vm.id().equals(pid + ""));
      return listed ? null : "is not a JVM of this user; jps lists the running JVMs";
    }
  }

  private static boolean mapsJvmLibrary(Path proc) throws IOException {
    try (Stream<String> maps = Files.lines(proc.resolve("maps"), StandardCharsets.ISO_8859_1)) {
      return maps.anyMatch(line -> line.contains("/libjvm.so"));
    } catch (java.io.UncheckedIOException e) {
      throw new IOException(e);
    }
  }

  /** A kernel that does not report the handled signals leaves the mapped library as evidence. */
  private static boolean handlesQuit(List<String> status) {
    String mask = lastValue(status, "SigCgt:", "f");
    return (Character.digit(mask.charAt(mask.length() - 1), 16) & (1 << (SIGQUIT - 1))) != 0;
  }

  /** No signal is sent to a JVM that listens already, as one does that runs with -Xrs. */
  private static boolean isListening(Path proc, String innerPid) {
    return Files.exists(proc.resolve("root/tmp/.java_pid" + innerPid));
  }

  private static String lastValue(List<String> status, String key, String otherwise) {
    for (String line : status) {
      if (line.startsWith(key)) {
        return line.substring(Math.max(line.lastIndexOf('\t'), line.lastIndexOf(' ')) + 1);
      }
    }
    return otherwise;
  }
}
