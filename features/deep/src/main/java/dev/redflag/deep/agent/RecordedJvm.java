package dev.redflag.deep.agent;

import com.google.gson.Gson;
import dev.redflag.agent.context.CodeLocation;
import dev.redflag.agent.options.AgentFlag;
import dev.redflag.analysis.file.WholeFile;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.launch.JvmArguments;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A test JVM of the ordinary run. Repetitions start a JVM like it, so that no build runs again. The
 * record may hold secrets, so its directory is private and temporary.
 *
 * @param java the executable
 * @param arguments the JVM's options and its class path, with an empty string for Redflag's agent
 * @param properties the system properties before the test framework started
 * @param started when the agent started, in milliseconds since the epoch
 */
public record RecordedJvm(
    String java,
    String agent,
    List<String> arguments,
    String directory,
    Map<String, String> environment,
    Map<String, String> properties,
    long started) {
  /** The properties that describe the launch of one JVM. */
  private static final Pattern OWN_PROPERTY =
      Pattern.compile(
          "java\\.class\\.path|sun\\.java\\.command|jdk\\.module\\..*|com\\.sun\\.management\\..*");

  /**
   * Records this JVM, in the thread of its first test.
   *
   * @param classPath the class path at the start, because Surefire replaces the property
   */
  static RecordedJvm capture(String testClass, String classPath, Properties early, long started)
      throws IOException {
    List<String> arguments = new ArrayList<>();
    for (String argument : JvmArguments.all()) {
      if (JvmArguments.loadsRedflag(argument)) {
        arguments.add(""); // The order of agents decides what each of them sees.
      } else if (JvmArguments.isShared(argument)
          || argument.matches("(?s)-D(redflag\\.|java\\.io\\.tmpdir=).*")) {
        arguments.add(argument);
      }
    }
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    if (hasAssertions(testClass, loader)) {
      arguments.add(0, "-ea"); // Surefire enables them through the class loader.
    }
    arguments.addAll(List.of("-cp", JvmArguments.classPathOf(loader, expand(classPath))));
    Map<String, String> environment = new HashMap<>(System.getenv());
    environment.keySet().removeAll(JvmArguments.VARIABLES);
    Map<String, String> properties = new HashMap<>();
    early.stringPropertyNames().forEach(name -> properties.put(name, early.getProperty(name, "")));
    properties.keySet().removeIf(OWN_PROPERTY.asMatchPredicate());
    return new RecordedJvm(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        JvmArguments.agentJar().toString(),
        arguments,
        Path.of("").toAbsolutePath().toString(),
        environment,
        properties,
        started);
  }

  private static boolean hasAssertions(String testClass, @Nullable ClassLoader loader) {
    try {
      return Class.forName(testClass, false, loader).desiredAssertionStatus();
    } catch (ClassNotFoundException | LinkageError e) {
      return false; // The test is not a class, and the JVM's own flags apply.
    }
  }

  /** Surefire passes the class path in the manifest of a jar, which it deletes after the tests. */
  private static String expand(String classPath) throws IOException {
    File jar = new File(classPath).getAbsoluteFile();
    if (!jar.getName().matches("surefirebooter.*\\.jar")) {
      return classPath;
    }
    try (JarFile file = new JarFile(jar)) {
      StringJoiner entries = new StringJoiner(File.pathSeparator);
      for (String entry :
          file.getManifest().getMainAttributes().getValue("Class-Path").strip().split(" +", -1)) {
        URI uri = jar.toURI().resolve(entry);
        entries.add(CodeLocation.fileOf(uri.toURL()).getPath());
      }
      return entries.toString();
    }
  }

  void writeTo(Path logs, String jvm) throws IOException {
    WholeFile.write(
        fileOf(logs, jvm), out -> out.write(Printable.wellFormed(new Gson().toJson(this))));
  }

  /** Returns the record of the JVM that wrote a log, or null if its tests must not be repeated. */
  public static @Nullable RecordedJvm read(Path logs, String jvm) throws IOException {
    Path file = fileOf(logs, jvm);
    return Files.exists(file)
        ? new Gson().fromJson(Files.readString(file), RecordedJvm.class)
        : null;
  }

  private static Path fileOf(Path logs, String jvm) {
    return logs.resolve("record-" + jvm + ".json");
  }

  /** Returns the process that follows the options and the plan in a private directory. */
  public ProcessBuilder builderFor(Path session) throws IOException {
    String flag = AgentFlag.of(AgentFlag.usableJar(Path.of(agent), session), session);
    List<String> words = new ArrayList<>(arguments);
    int first = words.indexOf("");
    words.removeIf(String::isEmpty);
    words.add(Math.max(0, first), flag);
    // Unlike a command line, a file is private and has room for any class path.
    String text = words.stream().map(JvmArguments::quoted).collect(Collectors.joining("\n"));
    Path file =
        Files.write(
            session.resolve("arguments"),
            text.getBytes(Charset.forName(System.getProperty("native.encoding", "UTF-8"))));
    ProcessBuilder builder = new ProcessBuilder(java, "@" + file, "java.redflag.AgentMain");
    builder.environment().clear();
    builder.environment().putAll(environment);
    return builder.directory(new File(directory));
  }
}
