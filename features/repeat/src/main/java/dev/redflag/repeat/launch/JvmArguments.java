package dev.redflag.repeat.launch;

import dev.redflag.agent.boot.AgentLoader;
import dev.redflag.agent.context.CodeLocation;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import jdk.internal.misc.VM;
import org.jspecify.annotations.Nullable;

/** What another JVM needs in order to run the tests of this one. */
public final class JvmArguments {
  /** The JVM has added the content of these variables to its arguments. */
  public static final Set<String> VARIABLES =
      Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  /** The arguments that open a port, write a file, or belong to the launch of this JVM. */
  private static final Pattern OWN_ARGUMENT =
      Pattern.compile(
          "(?s)-agentlib:jdwp.*|-Xrunjdwp.*|-Xdebug|-javaagent:[^=]*(?i:jacoco|coverage|kover|idea_rt|debugger-agent)[^/\\\\=]*(=.*)?"
              + "|-D(redflag\\.|com\\.sun\\.management\\.|jdk\\.module\\.main|java\\.io\\.tmpdir=|java\\.class\\.path=).*"
              + "|-XX:(StartFlightRecording|ArchiveClassesAtExit|\\+HeapDumpOn).*|-Xlog.*|exit|abort|vfprintf");

  private static final String AGENT = "-javaagent:";

  private JvmArguments() {}

  /** Returns the options of this JVM, also those from files and variables. */
  public static List<String> all() {
    return List.of(VM.getRuntimeArguments());
  }

  /** Returns true if another JVM gets this argument of the JVM that first ran the tests. */
  public static boolean isShared(String argument) {
    return !OWN_ARGUMENT.matcher(argument).matches();
  }

  /** Returns the jar of this JVM's agent. */
  public static Path agentJar() {
    return ((AgentLoader) Objects.requireNonNull(JvmArguments.class.getClassLoader()))
        .file()
        .toPath();
  }

  /** Returns true if an argument of this JVM loads Redflag's agent. */
  public static boolean loadsRedflag(String argument) {
    if (!argument.startsWith(AGENT)) {
      return false;
    }
    String jar = argument.substring(AGENT.length()).split("=", 2)[0];
    return new File(jar).getName().equals(agentJar().toFile().getName())
        || jar.endsWith("redflag.jar");
  }

  /** Returns a JVM's class path, followed by that of the loaders that a test runner has created. */
  public static String classPathOf(@Nullable ClassLoader innermost, String ofJvm) {
    Deque<String> entries = new ArrayDeque<>();
    for (ClassLoader loader = innermost; loader != null; loader = loader.getParent()) {
      URL[] urls = loader instanceof URLClassLoader known ? known.getURLs() : new URL[0];
      for (int i = urls.length - 1; i >= 0; i--) {
        if (urls[i].getProtocol().equals("file")) {
          entries.addFirst(CodeLocation.fileOf(urls[i]).getPath());
        }
      }
    }
    entries.addFirst(ofJvm.isEmpty() ? "." : ofJvm);
    return String.join(File.pathSeparator, entries);
  }
}
